// Package export renders a paper.Document as a file: DOCX and PDF for the office, HTML and Markdown for reading, XLSX and CSV for
// its tables; and all data of a meeting as JSON. Every renderer of a whole Document says the same words in the same order, those of
// [Text], and follows NĐ 30/2020/NĐ-CP, Phụ lục I, where it can. What a paper says is for meeting/paper: renderers see only the
// Document, never the meeting or which paper it is.
//
// A format is a row of formats and the files that begin with its name. typography.go has the look of each country, blocks.go what
// stands around the body of a paper.
package export

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// papers are the documents there are.
var papers = paper.Kinds()

// formats are the formats there are, by their file extension, and which files of a Document each makes.
var formats = []struct {
	name  string
	files func(paper.Document, Office) []output
}{
	{"docx", whole("docx", DOCX)},
	{"md", whole("md", Markdown)},
	{"pdf", pdfFiles},
	{"html", whole("html", HTML)},
	{"xlsx", xlsxFiles},
	{"csv", csvFiles},
	{dataFormat, func(paper.Document, Office) []output { return nil }}, // of the meeting, not of a paper
}

// UnknownError says that a paper or a format is not one of those there are.
type UnknownError struct {
	What  string // "paper" or "format"
	Name  string
	Known []string
}

func (e *UnknownError) Error() string { return e.Sentence()[lang.English] }

// Sentence says it for a person.
func (e *UnknownError) Sentence() lang.Text {
	what := map[string]lang.Text{"paper": {"văn bản", "paper"}, "format": {"định dạng", "format"}}[e.What]
	return lang.Text{"Không có %s %q: chọn trong %s.", "There is no %s %q: choose from %s."}.With(what, e.Name,
		strings.Join(e.Known, ", "))
}

// Papers lists the names of the documents there are, Formats those of the formats.
func Papers() []string { return all(papers, func(k paper.Kind) string { return k.Name }) }

// Formats lists the formats there are.
func Formats() []string {
	var out []string
	for _, f := range formats {
		out = append(out, f.name)
	}
	return out
}

// Office is what papers take from where they are written. The zero value is a program's: no logo, and CSV by commas.
type Office struct {
	Logo        []byte // a PNG, for papers that have a letterhead
	Spreadsheet bool   // CSV is separated as Excel in the paper's language expects: in Vietnamese by semicolons

	// FontDirs are searched for fonts with the characters that the built-in
	// PDF fonts lack. See [SystemFontDirs].
	FontDirs []string

	fonts *fontSet // from FontDirs, shared by the documents of one export
}

// Meeting writes the papers of a meeting into a folder of dir named after it, and says which files it wrote, and of which
// of the papers that were asked for there is nothing. Empty lists of papers or formats mean all there are, but
// for papers that are written only where they are asked for; a paper of which
// there is nothing to say is not written, nor is a file of tables where a paper has none. A file that somebody has edited
// since it was written is kept beside the new one (see folder), and its path is given too. The data of the whole meeting
// ("json") are written where that format is asked for, and with the minutes where none is. progress, if not nil, is told
// before each kind of paper which it is, and how many of all are done.
//
// The errors are *UnknownError, *FileError and *GlyphError. A *GlyphError is only a warning: every file was written,
// and it lists the characters that the PDFs show as placeholders.
func (o Office) Meeting(
	m *meeting.Meeting, dir string, wantPapers, wantFormats []string, progress func(paper string, done, all int),
) (paths []string, lacking []paper.Kind, err error) {
	if err := known("paper", wantPapers, Papers()); err != nil {
		return nil, nil, err
	}
	if err := known("format", wantFormats, Formats()); err != nil {
		return nil, nil, err
	}
	to := openFolder(filepath.Join(dir, MeetingFolder(m)), m.Info.Locale.Lang())
	defer to.close()
	o.fonts = newFontSet(o.FontDirs...)
	var glyphs GlyphError
	wanted := slices.DeleteFunc(slices.Clone(papers), func(k paper.Kind) bool {
		return !wants(wantPapers, k.Name) || len(wantPapers) == 0 && (k.Asked || k.Lack == paper.NoCongress && !m.Info.Form.Congress())
	})
	if dataAlone(wantFormats) {
		wanted = nil
	}
	for i, p := range wanted {
		if progress != nil {
			progress(p.Name, i, len(wanted))
		}
		documents := p.Build(m)
		if len(documents) == 0 {
			lacking = append(lacking, p)
		}
		for _, d := range documents {
			if err := o.inFormats(to, d, wantFormats); err != nil {
				return to.paths, lacking, err
			}
			if wants(wantFormats, "pdf") {
				glyphs.Missing = append(glyphs.Missing, o.fonts.missingGlyphs(d)...)
			}
		}
	}
	if slices.Contains(wantFormats, dataFormat) || len(wantFormats) == 0 && wants(wantPapers, "minutes") {
		if err := writeData(to, m); err != nil {
			return to.paths, lacking, err
		}
	}
	if slices.Contains(wantPapers, "invitation") && !dataAlone(wantFormats) {
		if err := to.write(calendarFile[to.lang], func(w io.Writer) error { return Calendar(w, m) }); err != nil {
			return to.paths, lacking, err
		}
	}
	if len(glyphs.Missing) > 0 {
		return to.paths, lacking, &glyphs
	}
	return to.paths, lacking, nil
}

// dataAlone reports whether the data of the meeting are asked for, and no paper.
func dataAlone(formats []string) bool {
	return len(formats) > 0 && !slices.ContainsFunc(formats, func(f string) bool { return f != dataFormat })
}

// inFormats writes one document in every format wanted.
func (o Office) inFormats(to *folder, d paper.Document, want []string) error {
	if d.Letterhead.Agency != "" && !edged(d) {
		d.Logo = o.Logo
	}
	d = fitted(d)
	for _, f := range formats {
		if !wants(want, f.name) {
			continue
		}
		for _, file := range f.files(d, o) {
			if err := to.write(file.name, file.render); err != nil {
				return err
			}
		}
	}
	return nil
}

// pdfFiles returns the PDF of d, which uses the fonts of o.
func pdfFiles(d paper.Document, o Office) []output {
	if o.fonts == nil {
		o.fonts = newFontSet(o.FontDirs...)
	}
	return whole("pdf", o.fonts.writePDF)(d, o)
}

// wants reports whether a name was asked for: none asked for is all.
func wants(names []string, name string) bool { return len(names) == 0 || slices.Contains(names, name) }

func known(what string, names, all []string) error {
	for _, n := range names {
		if !slices.Contains(all, n) {
			return &UnknownError{what, n, all}
		}
	}
	return nil
}
