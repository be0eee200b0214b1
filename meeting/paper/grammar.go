package paper

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// How Vietnamese names of meetings, awards and offices begin, and how one colleague calls another.
var (
	gathering = lazy.Regexp(`^(?:Cuộc|Phiên|Buổi|Kỳ) `)
	honour    = lazy.Regexp(`^(?i:chiến s[ĩỹ] |lao động tiên tiến|tập thể lao động|anh hùng|đơn vị (?:quyết thắng|tiên tiến))`)
	leading   = lazy.Regexp(`^(?i)(phó )?((?:tổng )?giám đốc|chủ tịch|(?:bộ|(?:chi |tổng )?cục|vụ|viện|hiệu) trưởng)(?: (.+))?$`)
	awarder   = lazy.Regexp(`^(?i:hội đồng .*khen thưởng)(?: (\p{Lu}.+)|.*)`) // with the office that it advises
	seat      = lazy.Regexp(`^(?i)(?:$|(?:phó )?chủ tịch(?: thường trực)?(?:$| hội đồng| hđ)|ủy viên|thư ký)`)
	familiar  = lazy.Regexp(`^(?i:ông|bà|anh|chị|đồng chí|đ/c\.?|đc\.?) `)
)

// occasion is the title of a meeting within a sentence: "tại cuộc họp giao ban", never "tại Họp giao ban".
func occasion(title string) string {
	switch title = clause(name.Normalize(title)); {
	case strings.HasPrefix(title, "Họp "):
		return "cuộc " + lowerFirst(title)
	case strings.HasPrefix(title, "Giao ban"):
		return "cuộc họp " + lowerFirst(title)
	case gathering().MatchString(title):
		return lowerFirst(title)
	}
	return title
}

// award is what is given, within a sentence: "danh hiệu Chiến sĩ thi đua cơ sở", but a flag or a Bằng khen by its name alone.
func (s style) award(title string) string {
	if s.vietnamese() && honour().MatchString(title) {
		return "danh hiệu " + title
	}
	return title
}

// apposed closes the office behind a name with its second comma, where the sentence goes on.
func apposed(who string) string {
	if strings.Contains(who, ",") {
		return who + ","
	}
	return who
}

// council reports whether who meets is a Hội đồng.
func (w *writer) council() bool {
	return w.words.Persons && strings.HasPrefix(meeting.WordsOf(w.m.Info.Cluster, w.Lang()).Kind, "Hội đồng")
}

// outside is the first of somebody's offices that is no seat on a council.
func outside(p meeting.Person) string {
	return cmp.Or(slices.DeleteFunc(strings.Split(name.Normalize(p.Office), ", "), seat().MatchString)...)
}

// acting is the style of sentences in which the meeting votes or decides: a council does so itself, not its session.
func (w *writer) acting() style {
	s := w.style
	if w.council() {
		s.words.Called = "Hội đồng"
	}
	return s
}

// only finds the one of the members, those who run the meeting and its guests of whom something holds.
func (w *writer) only(is func(meeting.Person) bool) (meeting.Person, bool) {
	var all []meeting.Person
	for _, u := range w.m.Units {
		all = append(all, u.Sent())
	}
	members := len(all) // who may be namesakes; an officer is one of them once more
	for _, o := range w.m.Officers {
		all = append(all, o.Person)
	}
	for _, g := range w.m.Guests {
		all = append(all, g.Person)
	}
	var found []meeting.Person
	for i, p := range all {
		if p.Name != "" && is(p) && (i < members || !slices.ContainsFunc(found, func(f meeting.Person) bool { return name.Equal(f.Name, p.Name) })) {
			found = append(found, p)
		}
	}
	return cmp.Or(found...), len(found) == 1
}

// plain is an office under a signature: without the body, which the head of the paper names ("GIÁM ĐỐC", not "GIÁM ĐỐC SỞ").
func plain(office string, info meeting.Info) string {
	office = name.Normalize(office)
	for at, body := 0, name.Fold(issuer(info))+" "; at < len(office); at++ {
		rest := name.Fold(office[at:]) + " "
		if office[at] == ' ' && ofBody().MatchString(office[:at]) && !strings.HasPrefix(rest, "hội đồng") &&
			(strings.HasPrefix(body, rest) || strings.HasPrefix(rest, body)) {
			return office[:at]
		}
	}
	return office
}

// ofBody is an office that is whole without the body behind it, as "Trưởng phòng" is not.
var ofBody = lazy.Regexp(`(?i:giám đốc|chủ tịch|(?:bộ|thứ|cục|vụ|viện|hiệu) trưởng|chánh văn phòng|chánh thanh tra)$`)

// staffHead is the office of who heads a staff that has no term of its own for it, by that of who chairs or of a member; or empty.
func (w *writer) staffHead() string {
	var offices []string
	for _, o := range w.m.With(meeting.Chair) {
		offices = append(offices, o.Person.Office)
	}
	for _, u := range w.m.Units {
		offices = append(offices, u.Sent().Office)
	}
	for _, office := range offices {
		if part := leading().FindStringSubmatch(plain(office, w.m.Info)); part != nil && part[3] == "" {
			return upperFirst(part[2])
		}
	}
	return ""
}

// holder is the one person who has an office, be it beside another: "Giám đốc Sở, Chủ tịch Hội đồng". Of several it is who chairs.
func (w *writer) holder(office string) string {
	holds := func(p meeting.Person) bool {
		return slices.ContainsFunc(strings.Split(p.Office, ","), func(s string) bool {
			return name.Equal(plain(s, w.m.Info), office)
		})
	}
	for _, o := range w.m.With(meeting.Chair) {
		if holds(o.Person) {
			return o.Person.Name
		}
	}
	if p, ok := w.only(holds); ok {
		return p.Name
	}
	return ""
}

// proposed is who is proposed for an award, as far as the record knows more than the name: a member's office, or the unit of the register.
func (w *writer) proposed(c meeting.Candidate) meeting.Person {
	if u := w.m.Unit(c.Unit); u != nil && w.words.Persons {
		return u.Sent()
	}
	p := meeting.Person{Name: c.Name}
	for _, r := range w.m.Register {
		if u := w.m.Unit(r.Unit); u != nil && !w.words.Persons && name.Equal(r.Name, c.Name) {
			if p.Office != "" && p.Office != u.Name { // namesakes
				return meeting.Person{Name: c.Name}
			}
			p.Office = u.Name
		}
	}
	return p
}
