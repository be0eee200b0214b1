// Package wordcopy reads a Word file of the minutes that a reviewer has sent
// back, and finds the version that it was made from.
//
// That version is exported again and read in the same way, so the two differ
// only where the reviewer changed something. If the program has since changed its
// wording, the original in the export folder serves instead. If that is gone too,
// the result is marked as guessed.
package wordcopy

import (
	"bytes"
	"errors"
	"io"
	"slices"

	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/internal/docx"
	"thuky/data/internal/origin"
	"thuky/data/regular"
	"thuky/data/table"
	"thuky/data/textfile"
	"thuky/meeting"
	"thuky/meeting/returned"
)

// A file is the content of a Word file of the minutes.
type file struct {
	origin     origin.Origin
	paragraphs []returned.Paragraph
	savedBy    string
	unread     int      // the number of pictures, footnotes and other things that paragraphs lacks
	pageText   []string // see docx.Reviewed
}

// Read reads the file at path, which may be quoted or escaped as a terminal pastes
// it. The file must be a copy of the minutes of m, which are usually exported to
// exportFolder. Every error has a message for the user.
func Read(m *meeting.Meeting, path, exportFolder string) (returned.Copy, error) {
	path = table.Pasted(path)
	raw, err := readBytes(path)
	if err != nil {
		return returned.Copy{}, fault.Reading(path, err, fault.ErrReportDamaged)
	}
	c, err := pairWithSent(m, raw, exportFolder)
	if err != nil {
		return returned.Copy{}, explain(path, err)
	}
	return c, nil
}

// Match returns a function that reports whether the file at path was exported from a
// meeting. It returns nil if the file cannot be read or has no origin.
func Match(path string) func(*meeting.Meeting) bool {
	raw, err := readBytes(table.Pasted(path))
	if err != nil {
		return nil
	}
	f, err := parse(raw)
	if err != nil || f.origin == (origin.Origin{}) {
		return nil
	}
	return func(m *meeting.Meeting) bool { return f.origin.Meeting == origin.MeetingOf(m) }
}

// readBytes returns the content of a regular file, up to one byte more than the
// limit of a report.
func readBytes(path string) ([]byte, error) {
	f, err := regular.Open(path)
	if err != nil {
		return nil, err
	}
	raw, err := io.ReadAll(io.LimitReader(f, textfile.MaxDocumentSize+1))
	return raw, errors.Join(err, f.Close())
}

// pairWithSent returns the Word file in raw, with the version of the minutes of m
// that it was made from.
func pairWithSent(m *meeting.Meeting, raw []byte, exportFolder string) (returned.Copy, error) {
	back, err := parse(raw)
	if err != nil {
		return returned.Copy{}, err
	}
	sent, err := findSent(m, back, exportFolder)
	if err != nil {
		return returned.Copy{}, err
	}
	// Minutes may be longer than a report, so the limits apply to the added text.
	before, after := measure(sent.paragraphs), measure(back.paragraphs)
	if after.words-before.words > textfile.MaxWords || after.characters-before.characters > textfile.MaxCharacters {
		return returned.Copy{}, errTooMuchAdded
	}
	return returned.Copy{
		Seq: sent.origin.Seq, Guessed: sent.origin != back.origin, Sent: sent.paragraphs, Returned: back.paragraphs,
		SavedBy: back.savedBy, HasUnread: back.unread > sent.unread || !slices.Equal(back.pageText, sent.pageText),
	}, nil
}

// parse reads the Word file in raw, which must have some text.
func parse(raw []byte) (file, error) {
	switch err := table.CheckFileSignature(raw); {
	case err != nil:
		return file{}, err
	case len(raw) > textfile.MaxDocumentSize:
		return file{}, fault.ErrReportLarge
	case !bytes.HasPrefix(raw, []byte("PK")):
		return file{}, errNotWord
	}
	d, err := docx.ReadReviewed(bytes.NewReader(raw), int64(len(raw)))
	if err != nil {
		return file{}, err
	}
	f := file{
		origin: origin.Parse(d.Properties[origin.Property]), paragraphs: flatten(d), savedBy: authorName(d.SavedBy),
		unread: countUnread(d), pageText: d.PageText,
	}
	switch {
	case len(f.paragraphs) == 0:
		return file{}, errNotMinutes
	case len(f.paragraphs) > maxParagraphs:
		return file{}, errTooMuchAdded
	}
	return f, nil
}

// countUnread returns the number of things in the body of d that are not compared.
// It leaves out the logo, which is not part of the meeting record.
func countUnread(d docx.Reviewed) int {
	o := d.Omitted
	if d.HasLogo {
		o.Pictures--
	}
	return o.Pictures + o.Equations + o.Symbols + o.Footnotes + o.Hidden
}

// render exports the minutes of m as they were after the event numbered seq, and
// reads the result. kind is [origin.Minutes] or [origin.Draft].
func render(m *meeting.Meeting, seq uint64, kind string) (file, error) {
	if seq < m.Head().Seq {
		m = m.AsOf(seq)
	}
	var raw bytes.Buffer
	if err := export.MinutesDOCX(&raw, m, kind == origin.Draft); err != nil {
		return file{}, err
	}
	return parse(raw.Bytes())
}
