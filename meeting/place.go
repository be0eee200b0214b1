package meeting

import (
	"cmp"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// placePattern matches an administrative division and its name, such as "tỉnh
// Hòa Bình", "Tỉnh ủy Hòa Bình" or "quận 1". The first group detects "hợp tác
// xã", which is a cooperative and not a commune.
var placePattern = lazy.Regexp(`(?:^|[^\pL])((?i:hợp tác )?)` +
	`((?i:tỉnh(?: ủy)?|thành ủy|thành phố|tp\.?|thị xã|thị trấn|quận|huyện|phường|xã|đặc khu))` +
	`\s+(\d+|\p{Lu}\p{Ll}+(?:\s+\p{Lu}\p{Ll}+)*)`)

// PlaceIn finds a place in an organisation's name, to print beside the date on
// documents (địa danh). For example, "Sở Nội vụ tỉnh Hòa Bình" gives "Hòa
// Bình". A place named by a number or after a person keeps its prefix, as in
// "Thành phố Hồ Chí Minh". PlaceIn returns "" if it finds no place.
func PlaceIn(body string) string {
	for _, found := range placePattern().FindAllStringSubmatch(name.Normalize(body), -1) {
		cooperative, kind, called := found[1], found[2], found[3]
		switch {
		case cooperative != "":
		case called == "Hồ Chí Minh":
			return "Thành phố " + called
		case called[0] <= '9':
			return strings.ToUpper(kind[:1]) + kind[1:] + " " + called
		default:
			return called
		}
	}
	return ""
}

// Town guesses the place to print beside the date on documents. It looks in the
// venue and in the names of the organisation and its parent organisation. It
// returns "" if none of them names a place.
func (i Info) Town() string {
	venue := name.Normalize(i.Place[strings.LastIndex(i.Place, ",")+1:])
	if !townPattern().MatchString(venue) || buildingPattern().MatchString(venue) {
		venue = ""
	}
	return cmp.Or(PlaceIn(i.Place), venue, PlaceIn(i.Cluster), PlaceIn(i.Superior))
}

// The last part of a venue is taken as a town, such as "Sơn La", if it matches
// townPattern but not buildingPattern, which excludes names such as "Hội
// Trường".
var (
	townPattern     = lazy.Regexp(`^\p{Lu}\p{Ll}+(?: \p{Lu}\p{Ll}+){1,2}$`)
	buildingPattern = lazy.Regexp(
		`^(?i:hội (?:trường|nghị)|phòng|nhà|trung tâm|trụ sở|khách sạn|văn phòng|tầng)(?: |$)`)
)
