package command

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"thuky/data"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// applyColumnFlags adds each --column HEADING=MEANING flag to the given mapping
// from spreadsheet headings to meanings, and returns the result. It returns an
// error for an unknown meaning.
func (f newMeetingFlags) applyColumnFlags(meanings roster.Named) (roster.Named, error) {
	for _, column := range f.columns {
		heading, value := splitColumnFlag(column)
		meaning := parseColumnMeaning(value)
		if meaning == "" {
			return nil, unknownValueError("--column", value, columnMeaningNames())
		}
		meanings = meanings.With(heading, meaning)
	}
	return meanings, nil
}

// splitColumnFlag splits HEADING=MEANING. The heading itself may contain "=".
func splitColumnFlag(flag string) (heading, meaning string) {
	at := max(0, strings.LastIndex(flag, "="))
	return flag[:at], strings.TrimPrefix(flag[at:], "=")
}

// headingOrLetter returns the text by which --column names c: its heading, or its letter
// if it has none.
func headingOrLetter(c roster.Column) string {
	return cmp.Or(name.Normalize(c.Title), roster.ColumnName(c.At+1))
}

// assignUntitledColumns rereads r with the meanings of the columns that --column names by
// letter. err is the error from reading r. If the members' names are still missing and
// may be in such a column, the error that it returns says how to assign them.
func (f newMeetingFlags) assignUntitledColumns(r roster.Roster, err error) (roster.Roster, error) {
	untitled := slices.DeleteFunc(slices.Clone(r.Columns), func(c roster.Column) bool { return c.Title != "" })
	for _, c := range untitled {
		for _, flag := range f.columns {
			if letter, meaning := splitColumnFlag(flag); name.Equal(letter, headingOrLetter(c)) {
				r, err = r.Assigning(c.At, parseColumnMeaning(meaning))
			}
		}
	}
	if len(untitled) == 0 || !errors.Is(err, roster.ErrNoHeader) {
		return r, err
	}
	message, _ := lang.Sentence(err)
	return r, lang.Errorf(err, lang.Text{
		"%s Hoặc chọn cột theo chữ cái, ví dụ --column %s=unit.",
		"%s Or choose the column by its letter, as in --column %s=member.",
	}, message, headingOrLetter(untitled[0]))
}

// checkColumnsExist returns a usage error if a --column flag names a heading
// that r lacks.
func (f newMeetingFlags) checkColumnsExist(r roster.Roster) error {
	var titles []string
	for _, c := range r.Columns {
		titles = append(titles, headingOrLetter(c))
	}
	for _, column := range f.columns {
		heading, _ := splitColumnFlag(column)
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
