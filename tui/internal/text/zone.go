package text

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// zones lists the time zones that can be chosen by name. The file field is the
// name in the time zone database.
var zones = []struct {
	name lang.Text
	file string
}{
	{lang.Text{"Việt Nam", "Vietnam"}, "Asia/Ho_Chi_Minh"},
	{lang.Same("New York (Eastern Time)"), "America/New_York"},
	{lang.Same("Chicago (Central Time)"), "America/Chicago"},
	{lang.Same("Denver (Mountain Time)"), "America/Denver"},
	{lang.Same("Phoenix (Arizona)"), "America/Phoenix"},
	{lang.Same("Los Angeles (Pacific Time)"), "America/Los_Angeles"},
	{lang.Same("Anchorage (Alaska)"), "America/Anchorage"},
	{lang.Same("Honolulu (Hawaii)"), "Pacific/Honolulu"},
	{lang.Same("Toronto"), "America/Toronto"},
	{lang.Same("Vancouver"), "America/Vancouver"},
	{lang.Same("Halifax"), "America/Halifax"},
	{lang.Same("London"), "Europe/London"},
	{lang.Same("Dublin"), "Europe/Dublin"},
	{lang.Same("Paris"), "Europe/Paris"},
	{lang.Same("Berlin"), "Europe/Berlin"},
	{lang.Same("Johannesburg"), "Africa/Johannesburg"},
	{lang.Same("Lagos"), "Africa/Lagos"},
	{lang.Same("Nairobi"), "Africa/Nairobi"},
	{lang.Same("Delhi"), "Asia/Kolkata"},
	{lang.Same("Singapore"), "Asia/Singapore"},
	{lang.Same("Hong Kong"), "Asia/Hong_Kong"},
	{lang.Same("Tokyo"), "Asia/Tokyo"},
	{lang.Same("Perth"), "Australia/Perth"},
	{lang.Same("Adelaide"), "Australia/Adelaide"},
	{lang.Same("Brisbane"), "Australia/Brisbane"},
	{lang.Same("Sydney"), "Australia/Sydney"},
	{lang.Same("Auckland"), "Pacific/Auckland"},
	{lang.Same("UTC"), "UTC"},
}

// ZoneNames returns the names of the time zones that can be chosen.
func ZoneNames(l lang.Lang) []string {
	names := make([]string, len(zones))
	for i, z := range zones {
		names[i] = z.name.In(l)
	}
	return names
}

// FindZone returns the time zone whose name, in either language, matches s
// completely or in part. It returns nil unless exactly one matches.
func FindZone(s string) *time.Location {
	file, query := "", name.Search(s)
	for _, z := range zones {
		matches := func(zoneName string) bool {
			r := name.RankSearched(name.Search(zoneName), query)
			return r >= 0 && r < name.Scattered
		}
		if !slices.ContainsFunc(z.name[:], matches) {
			continue
		}
		if file != "" {
			return nil
		}
		file = z.file
	}
	if file == "" {
		return nil
	}
	zone, err := time.LoadLocation(file)
	if err != nil {
		return nil
	}
	return zone
}
