package paper_test

import (
	"bytes"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/internal/signedtext"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

// recordsReadyToSign returns the state of each stored record in which the minutes were first ready to
// sign. A record that was signed as it closed is closed as a draft instead.
func recordsReadyToSign(t *testing.T) map[string]*meeting.Meeting {
	t.Helper()
	files, err := os.ReadDir("../testdata")
	if err != nil {
		t.Fatal(err)
	}
	ready := map[string]*meeting.Meeting{}
	for _, file := range files {
		if !strings.HasSuffix(file.Name(), ".jsonl") {
			continue
		}
		m := storedMeeting(t, file.Name())
		closes := func(s meeting.Step) bool { _, ok := s.Body.(meeting.Closed); return ok }
		if at := slices.IndexFunc(m.Trail(), closes); at >= 0 {
			ready[file.Name()] = record(t, m.AsOf(uint64(at)), m.Trail()[at].Event.At, meeting.Closed{Draft: true})
		}
	}
	return ready
}

func storedMeeting(t *testing.T, file string) *meeting.Meeting {
	t.Helper()
	raw, err := os.ReadFile("../testdata/" + file)
	m := &meeting.Meeting{}
	for line := range bytes.Lines(raw) {
		var e meeting.Event
		if e, err = meeting.DecodeEvent(bytes.TrimSpace(line)); err == nil {
			err = m.Apply(e)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	return m
}

func record(t *testing.T, m *meeting.Meeting, at time.Time, bodies ...meeting.Body) *meeting.Meeting {
	t.Helper()
	for _, b := range bodies {
		e, err := m.Decide(b, at, at, meeting.SecretarySeat)
		if err == nil {
			err = m.Apply(e)
		}
		if err != nil {
			t.Fatalf("%s: %v", b.Kind(), err)
		}
	}
	return m
}

// textOfMinutes returns all that signing stores of m, and what each entry prints.
func textOfMinutes(m *meeting.Meeting) string {
	var text strings.Builder
	documents := slices.Concat([]paper.Document{paper.Minutes(m)}, paper.Reading(m.Public()),
		paper.KindNamed("extract").Build(m.Public()), paper.ConfidentialDocuments(m))
	for _, d := range documents {
		d.Recorded, d.Draft = time.Time{}, false
		text.WriteString(papertest.DumpDocument(d))
	}
	for _, s := range slices.Concat(paper.MinutesSections(m.Public()), paper.ItemSections(m.Public())) {
		for _, e := range s.Entries {
			for _, b := range e.Printed {
				fmt.Fprintln(&text, e.Key, papertest.PlainText(b))
			}
		}
	}
	return text.String()
}

func TestSign_KeepsTextOfEveryStoredRecord(t *testing.T) {
	fixture.OutsideSample(t)
	for file, m := range recordsReadyToSign(t) {
		unsigned := textOfMinutes(m)
		if signed := textOfMinutes(record(t, m, m.Head().At, paper.Sign(m)...)); signed != unsigned {
			t.Errorf("%s: signing changed\n%s\nto\n%s", file, unsigned, signed)
		}
	}
}

// closedWithAnnex returns a Vietnamese meeting that is ready to sign, and has a decision and an annex.
func closedWithAnnex(t *testing.T) *papertest.Meeting {
	t.Helper()
	h := papertest.NewMeeting(t).Concise().CallRoll().At(8, 10, meeting.ItemBegun{Item: "talk"},
		meeting.DecisionMade{ID: "d1", Text: "Mua ấm"}).At(9, 0, meeting.Closed{Draft: true})
	key := meeting.TypedTextKey("annex")
	return h.Now(minutes.AppendText(paper.MinutesSections(h.M), meeting.AnnexSection, key, "Báo giá", "Ấm nhôm."))
}

func TestSignedMinutes_PrintLaterNumberAndLetterhead(t *testing.T) {
	h := closedWithAnnex(t)
	h.Now(paper.Sign(h.M)...)
	body, info := paper.Minutes(h.M).Body, h.M.Info
	info.Number = "7"
	h.Now(meeting.InfoChanged{Info: info})
	papertest.WantInDocument(t, paper.Minutes(h.M), "Số: 07/BB-CTĐ5", "(Kèm theo Biên bản số 07/BB-CTĐ5")
	papertest.WantInDocument(t, paper.KindNamed("extract").Build(h.M)[0], "Mua ấm", "Trích từ Biên bản số 07/BB-CTĐ5")

	info.Superior, info.Receiver = "Bộ Mẫu", []string{"Lưu: VT"}
	d := paper.Minutes(h.Now(meeting.LetterheadCorrected{Letterhead: info.Letterhead, Reason: "Thiếu", By: "Lan"}).M)
	if d.Letterhead.Superior != "BỘ MẪU" || !slices.Contains(d.Receivers, "Lưu: VT") {
		t.Errorf("the letterhead is %+v, and the recipients are %q", d.Letterhead, d.Receivers)
	}
	for _, signed := range body {
		if !slices.ContainsFunc(d.Body, func(b document.Block) bool { return reflect.DeepEqual(b, signed) }) {
			t.Errorf("the body now lacks %v", signed)
		}
	}
	papertest.WantInDocument(t, d, "cơ quan chủ quản ghi là “Bộ Mẫu”; nơi nhận ghi là “Lưu: VT”")
}

func TestSignedMinutes_ListChangeOfIssuingOrganisation(t *testing.T) {
	h := closedWithAnnex(t)
	h.Now(paper.Sign(h.M)...)
	letterhead := h.M.Info.Letterhead
	letterhead.Agency = "Ban Mẫu"
	d := paper.Minutes(h.Now(meeting.LetterheadCorrected{Letterhead: letterhead, Reason: "Nhầm", By: "Lan"}).M)
	papertest.WantInDocument(t, d, "cơ quan ban hành “"+h.M.Info.Organisation+"” sửa thành “Ban Mẫu”", "Lan")
}

func TestSignedMinutes_ListLaterCorrections(t *testing.T) {
	correct := func(text string) meeting.Body {
		return meeting.FormallyCorrected{
			Text: text, Reason: "Slip", By: "Ann",
		}
	}
	for _, earlier := range [][]meeting.Body{nil, {correct("First")}} {
		for _, closed := range []func() *papertest.Meeting{
			func() *papertest.Meeting { return closedWithAnnex(t) },
			func() *papertest.Meeting {
				h := papertest.NewClub(t)
				return h.At(19, 30, meeting.ItemBegun{Item: h.M.Items[0].ID}).At(20, 0, meeting.Closed{Draft: true})
			},
		} {
			signed, unsigned := closed().Now(earlier...), closed().Now(earlier...)
			signed.Now(paper.Sign(signed.M)...).Now(correct("Second"), correct("Third"))
			unsigned.Now(meeting.EventsJoined{}).Now(correct("Second"), correct("Third"))
			got, want := papertest.BodyLines(paper.Minutes(signed.M)), papertest.BodyLines(paper.Minutes(unsigned.M))
			if !slices.Equal(got, want) {
				t.Errorf("the signed minutes are\n%q\nwant\n%q", got, want)
			}
			papertest.WantInOrder(t, paper.Reading(signed.M)[0], "Second", "Third")
		}
	}
}

func TestSignedMinutes_TakeFormalCorrectionOfPhrases(t *testing.T) {
	h := closedWithAnnex(t)
	h.Now(paper.Sign(h.M)...).Now(meeting.PhrasesCorrected{
		Phrases: map[string]string{"minutes.ended": "Tan họp {thời gian}."}, Reason: "Theo mẫu", By: "Lan",
	}).WantMinutes("Mua ấm", "Theo mẫu", "Tan họp")
}

func TestMinutes_SignedWithoutReadableTextAreReprints(t *testing.T) {
	for _, text := range [][]string{nil, {"{"}, {"[]"}} {
		h := closedWithAnnex(t)
		h.Now(h.M.SignWithText(text, nil)...).WantMinutes("Mua ấm")
		if notice := paper.Minutes(h.M).Notice; !strings.Contains(notice, "có thể khác với bản đã ký") {
			t.Errorf("with the text %q, the notice is %q", text, notice)
		}
	}
}

func TestSignedMinutes_ReadVersion1(t *testing.T) {
	m := storedMeeting(t, "every-signed-text.jsonl")
	table := document.Table{
		Caption: "Cups", Name: "cups", Rows: [][]string{{"Ann", "2"}}, Headings: []int{0}, NoHeader: true, Tall: 1.5,
		Columns: []document.Column{
			{Title: "Who", Width: 2, Align: document.Center}, {Title: "Cups", Align: document.Right},
		},
		Data: &document.Table{Columns: []document.Column{{Title: "Who"}}, Rows: [][]string{{"Ann"}}},
	}
	want := paper.Document{
		File: "minutes", Lang: lang.English, Letter: true, Landscape: true, Party: true, Plain: true,
		PageHeader: []string{"Top"}, PageFooter: []string{"Foot"},
		Letterhead: document.Letterhead{Superior: "LEAGUE", Agency: "CLUB", Number: "No.\u00a05", PlaceDate: "Leeds"},
		Heading:    "Minutes", Name: "Name", Subject: []string{"of May"}, Notice: "Examples",
		Body: []document.Block{
			document.Heading{Level: 2, Text: "Tea"},
			document.Paragraph{Level: 1, Role: document.DecisionRole, Center: true, Quote: true, Runs: []document.Run{
				{Text: "Agreed: ", Bold: true}, {Text: "tea", Italic: true, Link: "https://example.org"},
			}},
			document.Item{Level: 2, Marker: "a)", Role: document.ActionRole, Runs: []document.Run{{Text: "Boil"}}},
			document.Break{},
		},
		SignatureCaption: "Signatures", Receivers: []string{"File"}, Recorded: m.Head().At,
		Signatures: []document.Signature{{
			Authority: "For", Office: "Chair", Hint: "Sign", Post: "Mayor", Name: "Ann", StartsRow: true, InGrid: true,
		}},
		Annexes: []document.Annex{{Title: "Annex", Body: []document.Block{table}}},
	}
	if got := paper.Minutes(m); !reflect.DeepEqual(got, want) {
		t.Errorf("the minutes are\n%+v\nwant\n%+v", got, want)
	}
	papertest.WantInDocument(t, paper.ConfidentialDocuments(m)[0], "Việc kín")

	text, _ := m.SignedText()
	documents, err := signedtext.Decode(text.Public)
	if again := signedtext.Encode(documents); err != nil || !slices.Equal(again, text.Public) {
		t.Errorf("the text is now written as %s (%v)", again, err)
	}

	table.Merges = paper.Minutes(storedMeeting(t, "merged-cells.jsonl")).Body[0].(document.Table).Merges
	if !slices.Equal(table.Merges, []markup.Merge{{Row: 1, Rows: 2, Columns: 1}}) {
		t.Errorf("the merges are %v", table.Merges)
	}

	// A field that the sample lacks would be lost in signing. These are not printed text, except
	// the masthead's, which the house style stores.
	notStored := []string{"Draft", "Blank", "Unpaged", "Decides", "Logo", "Compact", "MastheadText", "Vote"}
	for _, sample := range []any{want, want.Letterhead, want.Body[0], want.Body[1], want.Body[2], table} {
		for field, value := range reflect.ValueOf(sample).Fields() {
			if value.IsZero() && !slices.Contains(notStored, field.Name) {
				t.Errorf("%T.%s needs a new version of the signed text", sample, field.Name)
			}
		}
	}
}

func TestSignedText_KeepsCharactersThatTheRecordWouldNormalise(t *testing.T) {
	awkward := []string{" ", "a  b\u00a0c\n", "e\u0301\u200d𠀀", `"\u0020\`, "Hoà "}
	for _, s := range awkward {
		want := []signedtext.Document{{Heading: strings.Repeat(s, meeting.MaxText)}}
		pieces := signedtext.Encode(want)
		if _, err := meeting.EncodeBody(meeting.SignedTextStored{Text: pieces}); err != nil {
			t.Errorf("%q cannot be recorded: %.80v", s, err)
		}
		if got, err := signedtext.Decode(pieces); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%q is read back differently (%v)", s, err)
		}
	}
}

func TestSignedText_RejectsWhatCannotBePrinted(t *testing.T) {
	for _, fields := range []string{
		`"heading":"\u001b[2J"`, `"heading":"a\tb"`, `"heading":"\\\u202E"`, "\"heading\":\"\u0085\"", `}] [{`,
		`"colour":"red"`, `"body":[{"type":"picture"}]`, `"body":[{"type":"table"}]`,
		`"body":[{"type":"item","level":-1}]`, `"passages":[{"blocks":1}]`,
		`"annexes":[{"body":[{"type":"table","table":{"columns":[{"title":"A"}],"rows":[["1","2"]]}}]}]`,
	} {
		if _, err := signedtext.Decode([]string{"[{" + fields + "}]"}); err == nil {
			t.Errorf("%s is accepted", fields)
		}
	}

	const escapes = `[{"heading":"C:\\temp\\u001b\n\ud83d\ude00"}]`
	if got, err := signedtext.Decode([]string{escapes}); err != nil || got[0].Heading != "C:\\temp\\u001b\n\U0001F600" {
		t.Errorf("Decode(%s) = %+v, %v", escapes, got, err)
	}
}
