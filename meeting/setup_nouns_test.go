package meeting

import (
	"errors"
	"testing"

	"thuky/meeting/lang"
)

func init() {
	goldenRecords["every-noun"] = func(r *harness) {
		s := defaultSetup()
		s.Info.Form = Form{Member: "thành viên", MeetingNoun: "kỳ họp"}
		changed := s.Info
		changed.Form.DecidingBody = "Ban Chấp hành"
		r.do(Created{s}, InfoChanged{Info: changed})
	}
}

func TestSay_UsesMeetingNounOnlyInVietnamese(t *testing.T) {
	const want = "Kỳ họp nghỉ. Kỳ họp tiếp tục, rồi bế mạc kỳ họp."
	message := lang.Text{"Hội nghị nghỉ. Hội nghị tiếp tục, rồi bế mạc Hội nghị.", "The meeting closed."}
	for _, called := range []string{"", congressName, unionCongressName} {
		f := Form{Persons: true, Called: called, MeetingNoun: "kỳ họp"}
		if got := f.Say(lang.Vietnamese, message); got != want {
			t.Errorf("with %q, got %q, want %q", called, got, want)
		}
	}

	if got := (Form{Persons: true, MeetingNoun: "kỳ họp"}).Say(lang.English, message); got != message[lang.English] {
		t.Errorf("the English is %q", got)
	}
}

func TestForm_RefusesTemplateSymbolsInNouns(t *testing.T) {
	for _, noun := range []string{"100%", "{số}", "a|b", "[kỳ]", "kỳ\nhọp"} {
		for _, f := range []Form{{MeetingNoun: noun}, {DecidingBody: noun}} {
			if err := f.check(); !errors.Is(err, errNoun) {
				t.Errorf("%+v gives %v", f, err)
			}
		}
	}
}
