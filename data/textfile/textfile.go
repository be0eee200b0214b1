// Package textfile converts a report to text for the minutes. A report is any
// document that the secretary has received, such as the treasurer's accounts or
// an agenda.
//
// [Read] turns a .docx, .md or .txt file into lines of the grammar of package
// meeting/markup, and counts the content that the grammar cannot hold. Fonts,
// colours, underlining and alignment are dropped without being counted.
//
// Each format has a source file, which passes its content to a builder.
package textfile

import (
	"bytes"
	"errors"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/fault"
	"thuky/data/internal/docx"
	"thuky/data/regular"
	"thuky/data/table"
)

// Text is the content of a Word, Markdown or text file, converted to lines for
// the minutes.
type Text struct {
	Lines   []string // normalised, and none longer than meeting.MaxText; empty only between tables or lists
	Outline []string // Lines with the depth of headings, and with numbered items indented and labelled as written
	Dropped Dropped

	gaps    []int    // the paragraphs of the file, from 1, in or before which content was left out
	unclear []string // the first cell of each row whose figures have no known column
}

// Read reads a Word, Markdown or text file and converts it to lines for the
// minutes. path may contain the quotes or escapes that a terminal adds to a
// dragged file.
//
// A Word document is recognised by its content, and Markdown by its extension.
// Every error is a [*fault.Error], with a message for the user.
func Read(path string) (Text, error) { return readAndConvert(path, convertFileContent) }

// A converter converts the content of a file with the given extension.
type converter func(raw []byte, extension string) (Text, error)

// readAndConvert reads a file and converts it. It gives every error a message
// for the user.
func readAndConvert(path string, convert converter) (Text, error) {
	path = table.Pasted(path)
	raw, err := readFile(path)
	if err != nil {
		return Text{}, fault.Reading(path, err, fault.ErrReportDamaged)
	}
	text, err := convert(raw, strings.ToLower(filepath.Ext(path)))
	if err != nil {
		return Text{}, &fault.Error{Kind: toUserFacingError(err), Path: path, Cause: err}
	}
	return text, nil
}

// readFile returns the content of a regular file, up to one byte more than
// MaxDocumentSize.
func readFile(path string) ([]byte, error) {
	f, err := regular.Open(path)
	if err != nil {
		return nil, err
	}
	raw, err := io.ReadAll(io.LimitReader(f, MaxDocumentSize+1))
	return raw, errors.Join(err, f.Close())
}

// convertFileContent converts the content of a report with the given extension.
func convertFileContent(raw []byte, extension string) (Text, error) {
	var b builder
	document, text, err := decode(raw, extension)
	switch {
	case err != nil:
		return Text{}, err
	case document != nil:
		(&documentConverter{builder: &b}).addDocument(*document)
	case isMarkdown(extension):
		b.addMarkdown(text)
	default:
		b.addPlainText(text)
	}
	return b.finish()
}

func isMarkdown(extension string) bool { return extension == ".md" || extension == ".markdown" }

// decode returns the Word document in raw. If raw is a text file, it returns a
// nil document and the text, with "\n" line breaks.
func decode(raw []byte, extension string) (_ *docx.Document, text string, err error) {
	if err := table.CheckFileSignature(raw); err != nil {
		return nil, "", err
	}
	isDocument := bytes.HasPrefix(raw, []byte("PK\x03\x04")) || extension == ".docx"
	if len(raw) > MaxDocumentSize || (!isDocument && len(raw) > maxTextSize) {
		return nil, "", fault.ErrReportLarge
	}
	if isDocument {
		document, err := docx.Read(bytes.NewReader(raw), int64(len(raw)))
		return &document, "", err
	}
	if text, err = table.DecodeText(raw); err != nil {
		return nil, "", err
	}
	text = lineBreaks.Replace(text)
	return nil, text, checkParsingLimits(text, isMarkdown(extension))
}

var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\f", "\n", "\v", "\n", "\u2028", "\n", "\u2029", "\n")

// errorKinds maps the errors of convertFileContent to the sentinel errors of
// package fault, which have messages for the user. The first match applies.
var errorKinds = []struct {
	kind   error
	causes []error
}{
	{fault.ErrReportLarge, []error{fault.ErrReportLarge}},
	{fault.ErrReportLong, []error{fault.ErrReportLong}},
	{fault.ErrReportEmpty, []error{fault.ErrReportEmpty, table.ErrEmpty}},
	{fault.ErrReportPDF, []error{table.ErrPDF}},
	{fault.ErrReportLocked, []error{table.ErrLocked}},
	{fault.ErrReportDamaged, []error{docx.ErrDamaged}},
	{fault.ErrReportUnpacked, []error{fault.ErrReportUnpacked, docx.ErrTooLarge}},
	{fault.ErrReportFormat, []error{table.ErrNotText}},
	{fault.ErrReportEncoding, []error{table.ErrUndetected}},
}

// toUserFacingError returns the sentinel error of package fault that describes
// an error from convertFileContent to the user.
func toUserFacingError(err error) error {
	for _, k := range errorKinds {
		if slices.ContainsFunc(k.causes, func(cause error) bool { return errors.Is(err, cause) }) {
			return k.kind
		}
	}
	return fault.ErrReportFormat // one of the other types that table and docx recognise
}
