package wordcopy

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/internal/docx"
	"thuky/data/internal/exportdir"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/returned"
	"thuky/meeting/tally"
)

const body = "word/document.xml"

var start = time.Date(2026, 3, 4, 19, 0, 0, 0, time.UTC)

func record(t *testing.T, m *meeting.Meeting, b meeting.Body) {
	t.Helper()
	now := start.Add(time.Duration(len(m.Trail())) * time.Minute)
	step, err := m.Validate(b, now, now, meeting.SecretarySeat)
	fixture.Must(t, err)
	fixture.Must(t, m.ApplyValidated(step))
}

func write(t *testing.T, m *meeting.Meeting, item meeting.ID, line string) {
	t.Helper()
	key := meeting.TypedTextKey(meeting.ID("t" + strings.Repeat("x", len(m.Trail()))))
	record(t, m, minutes.AppendText(paper.MinutesSections(m), meeting.ItemSection(item), key, line))
}

// newMeeting returns a meeting with one public and one confidential item.
func newMeeting(t *testing.T, title string) *meeting.Meeting {
	t.Helper()
	return meetingWithSecret(t, title, "Zebedee")
}

// meetingWithSecret is like newMeeting. The confidential item concerns the named person.
func meetingWithSecret(t *testing.T, title, person string) *meeting.Meeting {
	t.Helper()
	m := &meeting.Meeting{}
	record(t, m, meeting.Created{
		Info: meeting.Info{
			Title: title, Organisation: "Hall Trust", Year: 2026, Locale: meeting.Locale{Language: meeting.Britain},
			Quorum: tally.Fraction{Num: 1, Den: 2}, Head: "Chair", Deputy: "Vice-chair", Start: start,
		},
		Items: []meeting.NewItem{
			{ID: "i1", Name: "Building", Type: meeting.Discussion},
			{ID: "i2", Name: "Staff", Type: meeting.Discussion, Who: person},
		},
	})
	record(t, m, meeting.ConfidentialitySet{Item: "i2", Confidential: true})
	record(t, m, meeting.ItemBegun{Item: "i1"})
	write(t, m, "i1", "The roof leaks.")
	record(t, m, meeting.ItemBegun{Item: "i2"})
	write(t, m, "i2", person+" is dismissed.")
	return m
}

// exported returns the files in the DOCX archive of a document of m.
func exported(t *testing.T, m *meeting.Meeting, kind string) map[string]string {
	t.Helper()
	paths, _, err := export.Office{}.Meeting(m, t.TempDir(), []string{kind}, []string{"docx"}, nil)
	fixture.Must(t, err)
	return fixture.Unzip(t, fixture.Read(t, paths[0]))
}

func read(t *testing.T, m *meeting.Meeting, content []byte) (returned.Copy, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "back.docx")
	fixture.Write(t, path, content)
	return Read(m, path, t.TempDir())
}

func TestRead_FindsTheVersionThatWasSent(t *testing.T) {
	t.Parallel()
	for _, kind := range []string{"minutes", "draft"} {
		for _, property := range []string{"kept", "removed", "from another program"} {
			m := newMeeting(t, "Trustees")
			files, seq := exported(t, m, kind), m.Head().Seq
			write(t, m, "i1", "She added this later.")
			switch property {
			case "removed":
				delete(files, "docProps/custom.xml")
			case "from another program":
				files["docProps/custom.xml"] = strings.Replace(files["docProps/custom.xml"], "</vt:", "0</vt:", 1)
			}
			c, err := read(t, m, fixture.Zip(t, files))
			fixture.Must(t, err)
			if c.Seq != seq || c.Guessed != (property != "kept") || !reflect.DeepEqual(c.Sent, c.Returned) {
				t.Errorf("%s, property %s: got %+v, want event %d", kind, property, c, seq)
			}
		}
	}
}

func TestExport_CarriesNoConfidentialText(t *testing.T) {
	t.Parallel()
	files := exported(t, newMeeting(t, "Trustees"), "minutes")
	for name, content := range files {
		if strings.Contains(content, "Zebedee") {
			t.Errorf("%s has confidential text", name)
		}
	}
	if other := exported(t, meetingWithSecret(t, "Trustees", "Yorick"), "minutes"); !reflect.DeepEqual(files, other) {
		t.Error("the file depends on confidential text, so a guess at that could be tested")
	}
	_, value, _ := strings.Cut(files["docProps/custom.xml"], "<vt:lpwstr>minutes ")
	value, _, _ = strings.Cut(value, "<")
	if value == "" || strings.Trim(value, "0123456789abcdef ") != "" {
		t.Errorf("the property is %q, want only numbers", value)
	}
}

func TestRead_Refusals(t *testing.T) {
	fixture.OutsideSample(t) // builds files at the size limits
	t.Parallel()
	m := newMeeting(t, "Trustees")
	withBody := func(old, text string) []byte {
		files := exported(t, m, "minutes")
		files[body] = strings.Replace(files[body], old, text, 1)
		return fixture.Zip(t, files)
	}
	later := newMeeting(t, "Trustees")
	write(t, later, "i1", "This copy of the record has gone further.")
	for name, tc := range map[string]struct {
		content []byte
		want    error
	}{
		"another meeting":  {fixture.Zip(t, exported(t, newMeeting(t, "Staff"), "minutes")), errOtherMeeting},
		"a later record":   {fixture.Zip(t, exported(t, later, "minutes")), errLaterVersion},
		"confidential":     {fixture.Zip(t, exported(t, m, paper.ConfidentialKind)), errConfidential},
		"another document": {fixture.DOCX(t, `<w:p><w:r><w:t>Accounts</w:t></w:r></w:p>`, "", ""), errNotMinutes},
		"no text":          {fixture.DOCX(t, `<w:p/>`, "", ""), errNotMinutes},
		"a PDF":            {[]byte("%PDF-1.4"), errNotWord},
		"plain text":       {[]byte("The roof leaks."), errNotWord},
		"empty":            {nil, fault.ErrReportDamaged},
		"cut short":        {withBody("", "")[:900], fault.ErrReportDamaged},
		"broken XML":       {withBody("</w:body>", "<"), fault.ErrReportDamaged},
		"too many words":   {withBody("roof", strings.Repeat("so ", 50_100)), errTooMuchAdded},
		"too many lines":   {withBody("roof", strings.Repeat("a\n", maxParagraphs)), errTooMuchAdded},
		"too many changes": {withBody("</w:p>", strings.Repeat("<w:ins/>", 50_100)+"</w:p>"), errTooMuchAdded},
		"too large":        {withBody("roof", strings.Repeat(" ", docx.MaxUnpacked)), fault.ErrReportUnpacked},
	} {
		_, err := read(t, m, tc.content)
		sentence, _ := lang.Sentence(err)
		if r, ok := errors.AsType[refusal](err); ok {
			err = refusal{message: r.message}
		}
		if !errors.Is(err, tc.want) || !strings.Contains(sentence[lang.Vietnamese], "back.docx") {
			t.Errorf("%s: got %q", name, sentence)
		}
	}
}

func TestRead_ReportsChangesThatAreNotCompared(t *testing.T) {
	t.Parallel()
	m := newMeeting(t, "Trustees")
	record(t, m, meeting.HouseStyleSet{PageFooter: []string{"Charity 1234"}})
	var logo bytes.Buffer
	fixture.Must(t, png.Encode(&logo, image.NewGray(image.Rect(0, 0, 9, 9))))
	office := export.Office{Logo: logo.Bytes()}
	paths, _, err := office.Meeting(m, t.TempDir(), []string{"minutes"}, []string{"docx"}, nil)
	fixture.Must(t, err)
	const footer = "word/footer2.xml"
	run := func(content string) string { return "</w:t></w:r><w:r>" + content + "</w:r><w:r><w:t>" }
	for name, tc := range map[string]struct {
		part, old, text string
		want            bool
	}{
		"only the logo":  {body, "<a:blip ", "<a:blip ", false},
		"page number":    {footer, "<w:t>2<", "<w:t>7<", false},
		"divided run":    {footer, "Charity", "Cha" + run("") + "rity", false},
		"charity number": {footer, "1234", "1243", true},
		"picture":        {body, "leaks.", "leaks." + run("<w:drawing><blip/></w:drawing>"), true},
		"hidden text":    {body, "leaks.", "leaks." + run("<w:rPr><w:vanish/></w:rPr><w:t>Badly</w:t>"), true},
	} {
		files := fixture.Unzip(t, fixture.Read(t, paths[0]))
		if !strings.Contains(files[tc.part], tc.old) {
			t.Fatalf("%s: %s lacks %s", name, tc.part, tc.old)
		}
		files[tc.part] = strings.Replace(files[tc.part], tc.old, tc.text, 1)
		c, err := read(t, m, fixture.Zip(t, files))
		fixture.Must(t, err)
		if c.HasUnread != tc.want || similarity(c.Sent, c.Returned) != 1 {
			t.Errorf("%s: got %+v", name, c)
		}
	}
}

// The XML is in the form that ECMA-376 gives for tracked changes and comments.
func TestRead_AuthorsAndComments(t *testing.T) {
	t.Parallel()
	m := newMeeting(t, "Trustees")
	files := exported(t, m, "minutes")
	files[body] = strings.Replace(files[body], "The roof leaks.", `The </w:t></w:r>`+
		`<w:del w:author="Ann"><w:r><w:delText>roof</w:delText></w:r><w:r><w:commentReference w:id="1"/></w:r></w:del>`+
		`<w:ins w:author="Bob&#x9b;"><w:r><w:t>tap</w:t></w:r></w:ins>`+
		`<w:r><w:footnoteReference w:id="1"/><w:t> leaks.`, 1)
	files["word/_rels/document.xml.rels"] = strings.Replace(files["word/_rels/document.xml.rels"], "</R",
		`<Relationship Id="c" Type="x/comments" Target="comments.xml"/></R`, 1)
	files["word/comments.xml"] = `<comments><comment id="1" author="Cy"><p><r><t>Which</t></r></p>` +
		`<p><r><t>one?</t></r></p></comment><comment id="2" author="Di"><p><r><t>No anchor</t></r></p></comment></comments>`
	c, err := read(t, m, fixture.Zip(t, files))
	fixture.Must(t, err)

	at := slices.IndexFunc(c.Returned, func(p returned.Paragraph) bool { return textOf(p) == "The tap leaks." })
	if at < 0 || !c.HasUnread {
		t.Fatalf("got %+v", c)
	}
	p, last := c.Returned[at], c.Returned[len(c.Returned)-1]
	if want := []returned.Revision{{Author: "Ann", Text: "roof"}, {Author: "Bob"}}; !slices.Equal(p.Revisions, want) {
		t.Errorf("the revisions are %q", p.Revisions)
	}
	want := []returned.Comment{
		{Kind: returned.Footnote}, {Author: "Cy", Text: "Which one?"}, {Author: "Di", Text: "No anchor"},
	}
	if got := slices.Concat(p.Comments, last.Comments); !slices.Equal(got, want) {
		t.Errorf("the comments are %+v", got)
	}
}

func TestRead_ComparesEarlierWordingWithUneditedExport(t *testing.T) {
	t.Parallel()
	for _, suffix := range []string{"", "-private"} { // an outdated export is in the private folder
		public := filepath.Join(t.TempDir(), "trustees")
		fixture.Must(t, os.Mkdir(public+suffix, 0o700))
		checkEarlierWording(t, public, public+suffix)
	}
}

// checkEarlierWording reads a file in another wording, whose export is in folder. public is the meeting's
// export folder.
func checkEarlierWording(t *testing.T, public, folder string) {
	t.Helper()
	m := newMeeting(t, "Trustees")
	files := exported(t, m, "draft")
	files["docProps/custom.xml"] = strings.Replace(files["docProps/custom.xml"], "</vt:", "0</vt:", 1)
	files[body] = strings.Replace(files[body], "held on", "convened on", 1)
	path, content := filepath.Join(folder, "sent.docx"), fixture.Zip(t, files)
	fixture.Write(t, path, content)
	for sum, isUnedited := range map[[sha256.Size]byte]bool{sha256.Sum256(content): true, {}: false} {
		fixture.Write(t, filepath.Join(folder, exportdir.ManifestName), fmt.Appendf(nil, `{"sent.docx":"%x"}`, sum))
		c, err := Read(m, path, public)
		fixture.Must(t, err)
		if c.Guessed == isUnedited || reflect.DeepEqual(c.Sent, c.Returned) != isUnedited {
			t.Errorf("unedited %t: got %+v", isUnedited, c)
		}
	}
}

func TestMinutesInWord_ComeBackUntouchedWithoutChanges(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"board", "conference", "edited"} {
		stored, err := archive.ReadFile(filepath.Join("..", "..", "export", "testdata", "pages", name+".jsonl"))
		fixture.Must(t, err)
		m, err := meeting.Fold(stored.Events)
		fixture.Must(t, err)
		paths, _, err := export.Office{}.Meeting(m, t.TempDir(), []string{"minutes"}, []string{"docx"}, nil)
		fixture.Must(t, err)

		back, err := Read(m, paths[0], t.TempDir())
		fixture.Must(t, err)
		if back.Guessed || len(back.Sent) == 0 || !reflect.DeepEqual(back.Sent, back.Returned) {
			t.Errorf("%s comes back as %+v", name, back)
		}
	}
}
