package agendatext_test

import "testing"

func TestNotice_FillsNeitherOfTwoDatesAndOffersTheSentences(t *testing.T) {
	const written = "\nDate: 2 February 2027\n"
	for _, lines := range []string{
		"Kite Club" + written + "The Annual General Meeting will be held on 23 February 2027 at 7pm",
		"Kite Club" + written + "The AGM is on 23 February 2027, as the rules require.",
		"Kite Club" + written + "The committee will meet on 23 February 2027 at 7pm.",
		"Kite Club" + written + "The yearly meeting of all our members will be\nheld on 23 February 2027 at 7pm.",
		"Kite Club AGM" + written + "The 45th AGM will be held on 23 February 2027 at 7pm.",
		"Annual General Meeting" + written + "It will be held on 23 February 2027 at 7pm.",
		"Annual General Meeting" + written + "The 45th Annual General Meeting is on 23 February 2027 at 7pm.",
		"CÂU LẠC BỘ MÂY\nNgày: 02/02/2027\nCâu lạc bộ tổ chức họp toàn thể lúc 14h00 ngày 23/02/2027.",
	} {
		a, err := parse(lines + "\n1. Roof\n2. Gate\n3. Shed")
		days := joinGuesses(a.Head.Dates(britain, guessDay))
		if err != nil || a.Details.When != "" || days != "2027-02-23; 2027-02-02" {
			t.Errorf("%q gives %+v and offers %q, %v", lines, a.Details, days, err)
		}
	}
}

func TestNotice_KeepsItsDateBesideOtherEvents(t *testing.T) {
	for _, title := range []string{"Kite Club Committee Meeting", "Board meeting", "Council Meeting", "Họp chi bộ"} {
		for _, line := range []string{
			"The AGM will be held on 23 February 2027 at 7pm.",
			"The Annual General Meeting will be held on 23 February 2027 at 7pm.",
			"The spring fair will be held on 23 February 2027 at 2pm.",
			"The next meeting of the Kite Club is on 23 February 2027 at 7pm.",
			"Next meeting: 23 February 2027 at 7pm",
			"A meeting of the Allotment Society will be held on 23 February 2027 at 6pm.",
			"The county conference starts on 23 February 2027 at 9am.",
			"Send your reports by 23 February 2027 at 5pm.",
			"Họp phụ huynh lúc 8 giờ ngày 23/2/2027.",
			"Nộp báo cáo trước 17 giờ ngày 23/2/2027.",
		} {
			a, err := parse(title + "\nDate: 2 February 2027\n" + line + "\n1. Roof\n2. Gate\n3. Shed")
			if err != nil || a.Details.When != "2 February 2027" {
				t.Errorf("%q above %q gives %+v, %v", title, line, a.Details, err)
			}
		}
	}
}
