package command

import (
	"slices"
	"strings"

	"thuky/data"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// applyColumnFlags adds each --column HEADING=MEANING flag to the given mapping
// from spreadsheet headings to meanings, and returns the result. It returns an
// error for an unknown meaning.
func (f newMeetingFlags) applyColumnFlags(meanings roster.Named) (roster.Named, error) {
	for _, column := range f.columns {
		split := max(0, strings.LastIndex(column, "=")) // the heading itself may contain "="
		value := strings.TrimPrefix(column[split:], "=")
		meaning := parseColumnMeaning(value)
		if meaning == "" {
			return nil, unknownValueError("--column", value, columnMeaningNames())
		}
		meanings = meanings.With(column[:split], meaning)
	}
	return meanings, nil
}

// checkColumnsExist returns a usage error if a --column flag names a heading
// that r lacks.
func (f newMeetingFlags) checkColumnsExist(r roster.Roster) error {
	var titles []string
	for _, c := range r.Columns {
		titles = append(titles, name.Normalize(c.Title))
	}
	for _, column := range f.columns {
		heading := column[:max(0, strings.LastIndex(column, "="))]
		if !slices.ContainsFunc(titles, func(title string) bool { return name.Equal(title, heading) }) {
			return unknownValueError("--column", heading, titles)
		}
	}
	return nil
}

// columnMeaningNames returns the values that MEANING can have in --column
// HEADING=MEANING.
func columnMeaningNames() (names []string) {
	for _, m := range roster.Meanings {
		names = append(names, string(m.Meaning))
	}
	return names
}

// parseColumnMeaning looks up the meaning of a spreadsheet column by its name,
// or by its label in either language. It ignores case and diacritics, and
// returns "" if nothing matches.
func parseColumnMeaning(word string) roster.Meaning {
	matches := func(s string) bool { return name.Search(s) == name.Search(word) }
	for _, m := range roster.Meanings {
		if slices.ContainsFunc(append(m.Short[:], string(m.Meaning)), matches) {
			return m.Meaning
		}
	}
	return ""
}

// savedColumnMeanings returns the meanings that the user assigned to columns in
// earlier imports. It returns nil if the database is missing or unreadable;
// opening the database for writing reports that later.
func (p *program) savedColumnMeanings() (meanings roster.Named) {
	path, err := p.databasePath()
	if err != nil {
		return nil
	}
	source, closer, err := data.OpenSource(path)
	if err != nil {
		return nil
	}
	defer func() { _ = closer.Close() }()
	if raw, err := source.Setting(roster.SettingKey); err == nil {
		meanings = roster.ParseNamed(raw)
	}
	return meanings
}
