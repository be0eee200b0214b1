package archive

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

func TestParseFingerprint_AcceptsPrintedForms(t *testing.T) {
	want := Fingerprint{57, "1a2b 3c4d 5e6f 7a8b"}
	for _, text := range []string{
		"57 1a2b 3c4d 5e6f 7a8b", "57 1a2b3c4d5e6f7a8b", " 57\t1A2B 3C4D 5E6F 7A8B. ", "57 1a2b\u00a03c4d 5e6f 7a8b",
		"Lập từ bản ghi điện tử của Hội nghị gồm 57 sự kiện, mã đối chiếu 1a2b 3c4d 5e6f 7a8b.",
		"năm 2020, gồm 57 sự kiện, mã đối chiếu 1a2b 3c4d 5e6f 7a8b.",
	} {
		if got, err := ParseFingerprint(text); err != nil || got != want {
			t.Errorf("%q: %v, %v", text, got, err)
		}
	}
	got, err := ParseFingerprint("1234 5678 9012 3456 7890")
	if err != nil || got != (Fingerprint{1234, "5678 9012 3456 7890"}) {
		t.Errorf("digits alone: %v, %v", got, err)
	}
	for _, text := range []string{
		"", "57", "1a2b 3c4d 5e6f 7a8b", "1234 5678 9012 3456", "0 1a2b 3c4d 5e6f 7a8b", "57 1a2b 3c4d 5e6f",
		"57 1a2b 3c4d 5e6f 7a8b x", "57 1a2b 3c4d 5e6f 7a8b được", "57 1a2b 3c4d 5e6f 7a8b ệ",
		"57 1a2b 3c4d 5e6f 7a8b ٣",
	} {
		_, err := ParseFingerprint(text)
		checkError(t, err, fault.ErrNotFingerprint)
		if !fault.Misused(err) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// The error quotes the input as text, not as a path. It stays on one line and
// shortens long input.
func TestParseFingerprint_QuotesInvalidInput(t *testing.T) {
	for text, want := range map[string]string{
		"":                        "“”",
		"a/b\n\x1b[31m":           "“a/b;?[31m”",
		strings.Repeat("ế/", 300): "“" + strings.Repeat("ế/", 31) + "ế…”",
	} {
		_, err := ParseFingerprint(text)
		known, ok := errors.AsType[*fault.Error](err)
		want += " is not a valid fingerprint"
		if !ok || known.Path != "" || !strings.HasPrefix(known.Sentence()[lang.English], want) {
			t.Errorf("%q: %v", text, err)
		}
	}
}

// A fingerprint printed at any point of a meeting matches its final record. A
// wrong count or code does not.
func TestPrinted_MatchesDocumentWithRecord(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	v, err := Verify("m", events)
	must(t, err)
	for n := 1; n <= len(events); n++ {
		must(t, v.Printed(Fingerprint{uint64(n), events[n-1].Hash.Fingerprint()}))
	}
	m, err := meeting.Fold(events)
	must(t, err)
	_, sentence, _ := strings.Cut(fmt.Sprint(paper.KindNamed("log").Build(m)[0].Body), "Lập từ")
	sentence, _, _ = strings.Cut(sentence, ".")
	printed, err := ParseFingerprint(sentence)
	if err != nil || v.Printed(printed) != nil {
		t.Errorf("%q: %v, %v", sentence, printed, err)
	}
	for printed, want := range map[Fingerprint]string{
		{57, events[57].Hash.Fingerprint()}: "at event 57 has " +
			events[56].Hash.Fingerprint() + ", not " + events[57].Hash.Fingerprint(),
		{97, events[95].Hash.Fingerprint()}:                 "has no event 97, only 96 events",
		{uint64(len(events)), events[0].Hash.Fingerprint()}: "not " + events[0].Hash.Fingerprint(),
	} {
		err := v.Printed(printed)
		if !fault.IsInvalidRecord(err) || !strings.Contains(err.Error(), want) {
			t.Errorf("%v: %v", printed, err)
		}
	}
}

// FuzzParseFingerprint checks that a parsed fingerprint survives formatting and
// parsing again.
func FuzzParseFingerprint(f *testing.F) {
	for _, text := range []string{
		"57 1a2b 3c4d 5e6f 7a8b", "Hồ sơ có 57 việc, mã 1a2b3c4d5e6f7a8b.", "", "57", "0 1a2b 3c4d 5e6f 7a8b",
		"57 1A2B 3C4D 5E6F 7A8B",
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		got, err := ParseFingerprint(text)
		if err != nil {
			if !errors.Is(err, fault.ErrNotFingerprint) {
				t.Fatal(err)
			}
			return
		}
		again, err := ParseFingerprint(fmt.Sprint(got.Events, " ", got.Code))
		if err != nil || again != got || got.Events == 0 || len(got.Code) != 19 {
			t.Fatalf("%q is read as %+v, then as %+v (%v)", text, got, again, err)
		}
	})
}
