package agendatext_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
)

// headOf returns the head of an agenda that starts with the given lines.
func headOf(t *testing.T, lines string) agendatext.Head {
	t.Helper()
	a, err := parse(lines + "\n1. Roof\n2. Gate\n3. Shed")
	if err != nil {
		t.Fatal(err)
	}
	return a.Head
}

// joinGuesses returns the values of guesses, separated by semicolons.
func joinGuesses[T comparable](guesses []agendatext.Guess[T]) string {
	var values []string
	for _, g := range guesses {
		values = append(values, fmt.Sprint(g.Value))
	}
	return strings.Join(values, "; ")
}

var (
	britain  = meeting.Locale{Language: meeting.Britain}
	guessDay = time.Date(2027, time.January, 3, 0, 0, 0, 0, time.UTC)
)

func TestHead_GuessesOrganisation(t *testing.T) {
	for lines, want := range map[string]string{
		"Kite Flyers\nCommittee meeting":                           "Kite Flyers",
		"ELM HILL\nHOMEOWNERS ASSOCIATION\nAnnual meeting":         "ELM HILL HOMEOWNERS ASSOCIATION",
		"Elm Water District Board of Directors Meeting":            "Elm Water District",
		"Ash County Council\nCome to a meeting of Elm Town Trust.": "Elm Town Trust; Ash County Council",
		"Tamarack Pond Association, Inc.\nBoard meeting":           "Tamarack Pond Association, Inc.",
		"Kite Makers, Ltd. Board Meeting":                          "Kite Makers, Ltd.",
		"Maple Food Co-op\nBoard of Directors\nRegular Meeting":    "Maple Food Co-op",
		"Kite Flyers Executive Committee Meeting":                  "Kite Flyers",
		"Thu. May 13, 2027 Agenda\nLocation: Library":              "",
		"January Meeting Agenda":                                   "",
		"Kite Club March Meeting":                                  "Kite Club",
		"City of Cape May\nCouncil meeting":                        "City of Cape May",
		"March Town Council\nAgenda":                               "March Town Council",
		"ELM CLUB\nThe Elm Club welcomes all who want to come.":    "Elm Club",
		"SỞ MÂY\nHội nghị tổng kết Khối thi đua số 2 năm 2026":     "Khối thi đua số 2; SỞ MÂY",
	} {
		if got := joinGuesses(headOf(t, lines).Organisations()); got != want {
			t.Errorf("%q gives %q, want %q", lines, got, want)
		}
	}
}

func TestHead_GuessesPlaceOnLineOfStart(t *testing.T) {
	for line, want := range map[string]string{
		"5 May 2027, 3pm, the workshop":                    "The workshop",
		"5 May, 3pm, the workshop, Mill Lane":              "The workshop, Mill Lane",
		"5 May 2027 at 3pm in the old boat shed":           "The old boat shed",
		"3pm, Wednesday 5 May 2027 - Ada's kitchen":        "Ada's kitchen",
		"14h00 ngày 5/5/2027, nhà ông Tám":                 "Nhà ông Tám",
		"Date: 5 May 2027 Time: 7pm Location: Library":     "Library",
		"5 May 2027, 7pm. Venue: the loft, Chair: Ada Day": "the loft",
	} {
		if got := headOf(t, "Board meeting\n"+line).Places(britain); got == nil || got[0].Value != want {
			t.Errorf("%q gives %q, want %q", line, joinGuesses(got), want)
		}
	}
}

func TestHead_GuessesNoPlaceFromRemarkOnTime(t *testing.T) {
	for _, start := range []string{"5 May 2027, 7pm", "Wednesday 5 May at 19:30"} {
		for _, remark := range []string{
			" sharp", ", sharp", " prompt", " - all welcome", ", All Welcome", " (doors open 6.30)", " (dự kiến)",
			", dự kiến", " - 9pm", " to 9pm", " BST", ", followed by supper", ", refreshments provided", " in person",
			" at the latest", ", to be confirmed", " - TBC", ", after the training", ", please be early", " Agenda",
			" - Agenda", ", regular meeting", " closed session", ", Chair: Ada Reed",
		} {
			if got := joinGuesses(headOf(t, "Board meeting\n"+start+remark).Places(britain)); got != "" {
				t.Errorf("%q gives %q", start+remark, got)
			}
		}
	}
}

func TestHead_GuessesOfficers(t *testing.T) {
	for lines, want := range map[string]string{
		"Chair: Ada Reed   Secretary: Ben Holt":                  "Ada Reed / Ben Holt",
		"Chair: Ada Reed Vice Chair: Bo Day":                     "Ada Reed / ",
		"Chair: Ada Reed Minute Taker: Ben Holt":                 "Ada Reed / Ben Holt",
		"Ada Reed, Vice Chair\nBen Holt\nClerk to the Council":   " / Ben Holt",
		"Mayor Ada Reed\nMayor Pro Tem Cy Marsh":                 "Ada Reed / ",
		"| Presiding | Ada Reed |\n| Minute taker | Ben |":       "Ada Reed / Ben",
		"Clerk: Ben Holt, 4 Mill Lane\nChair: TBC":               " / Ben Holt",
		"Thư ký: Bùi Thu Cam và Lý Thị Bưởi (thay bà Vũ Thị Lê)": " / Bùi Thu Cam; Lý Thị Bưởi",
		"Thư ký: Thiếu tá Ninh Thị Sen - Trưởng ban":             " / Thiếu tá Ninh Thị Sen, Trưởng ban",

		// A part of a name or of an office may look like another name.
		"Thư ký: Bà Trần Thị Lê Na":                             " / bà Trần Thị Lê Na",
		"Thư ký: Đoàn Thị Mai Hoa và Hồ Văn Lâm Ổi":             " / Đoàn Thị Mai Hoa; Hồ Văn Lâm Ổi",
		"Thư ký: Ông Tạ Văn Ổi, Hiệu trưởng Trường Lê Lợi":      " / ông Tạ Văn Ổi, Hiệu trưởng Trường Lê Lợi",
		"Thư ký: Tạ Văn Ổi - Vụ trưởng Vụ Kế hoạch - Tài chính": " / Tạ Văn Ổi, Vụ trưởng Vụ Kế hoạch - Tài chính",
		"Thư ký: Tạ Văn Ổi và Chánh Văn phòng Trần Thị Lê Na":   " / Tạ Văn Ổi; Trần Thị Lê Na, Chánh Văn phòng",
		"Clerk: Ben Holt, Finance Manager, 01234 567890":        " / Ben Holt, Finance Manager",
	} {
		h := headOf(t, lines)
		got := joinGuesses(h.Officers(meeting.Chair)) + " / " + joinGuesses(h.Officers(meeting.Secretary))
		if got != want {
			t.Errorf("%q gives %q, want %q", lines, got, want)
		}
	}
}

func TestHead_GuessesNothingFromEverydayLines(t *testing.T) {
	for _, line := range []string{
		"Agenda", "AGENDA", "Draft agenda", "Meeting agenda", "Notice of meeting", "Annual General Meeting",
		"Regular Meeting", "Dear Councillor,", "Dear all", "All welcome", "Please bring a mug.",
		"Tea will be served in the interval.", "Please switch off your telephones.", "Apologies to the Secretary, please.",
		"The Chair will open the meeting.", "Questions go to the Clerk in writing.", "Members may speak in turn.",
		"The meeting is open to the public.", "The meeting is held in accordance with the rules.",
		"The meeting will be held in person.", "Papers are on the website.", "Secretary:", "Chair: TBD",
		"Date: to be confirmed", "Printed on 2 March 2027", "Minutes of 5 May 2026 are attached.",
		"Deadline for motions: 5 May 2027 at 5 pm", "Tel: 01234 567890", "Page 1 of 2", "Quorum: 5", "Dues are $20.",
		"CHƯƠNG TRÌNH", "DỰ THẢO", "Hội nghị tổng kết năm 2026", "Họp giao ban tháng 3", "Kính gửi các đồng chí",
		"Mây, ngày 2 tháng 12 năm 2026", "(Kèm theo Giấy mời số 7/GM ngày 02/12/2026)", "Trang phục: công sở",
		"Thành phần: toàn thể cán bộ", "Đề nghị đại biểu đến đúng giờ.", "Thư ký chuẩn bị tài liệu.",
	} {
		h := headOf(t, line)
		got := joinGuesses(h.Organisations()) + joinGuesses(h.Places(britain)) +
			joinGuesses(h.Dates(britain, guessDay)) + joinGuesses(h.Times(britain, "", guessDay)) +
			joinGuesses(h.Officers(meeting.Chair)) + joinGuesses(h.Officers(meeting.Secretary))
		if got != "" {
			t.Errorf("%q gives %q", line, got)
		}
	}
}

// checkGuessLines checks that each guess from h has a value, and names lines that h has.
func checkGuessLines(t *testing.T, h agendatext.Head) {
	t.Helper()
	h.Officers(meeting.Chair) // it must not panic
	dates, times := h.Dates(britain, guessDay), h.Times(britain, "", guessDay)
	for _, g := range slices.Concat(h.Organisations(), h.Places(britain), dates, times) {
		if g.Value == "" || len(g.Lines) == 0 || slices.Max(g.Lines) >= len(h) {
			t.Errorf("%q gives %+v", h, g)
		}
	}
}
