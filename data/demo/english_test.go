package demo

import (
	"encoding/json"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

const english = Conference(lang.English)

func TestConference_HasIDAndLocalePerLanguage(t *testing.T) {
	for l, want := range map[lang.Lang]string{lang.Vietnamese: ID, lang.English: "demo-2020-en"} {
		c := Conference(l)
		if c.ID() != want || !Is(want) {
			t.Errorf("%v: %s, a demo: %v", l, c.ID(), Is(want))
		}
		events, err := c.Finished()
		if err != nil {
			t.Fatal(err)
		}
		info := mustReplay(t, events).Info
		if _, offset := info.Start.In(info.Locale.Zone()).Zone(); info.Locale.Lang() != l || offset != 7*60*60 {
			t.Errorf("%v: the meeting's language is %v, its UTC offset %d seconds", l, info.Locale.Lang(), offset)
		}
	}
	if Is("demo") || Is("") {
		t.Error("Is accepts an ID that is not a demo")
	}
}

// Both records have the same events, times and numbers. Only their text
// differs.
func TestConference_LanguagesDifferOnlyInText(t *testing.T) {
	viEvents, err := Finished()
	if err != nil {
		t.Fatal(err)
	}
	enEvents, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	if len(viEvents) != len(enEvents) {
		t.Fatalf("%d events, %d in English", len(viEvents), len(enEvents))
	}
	for i, e := range viEvents {
		o := enEvents[i]
		if unversionedKind(e) != unversionedKind(o) || !e.At.Equal(o.At) || !e.Occurred.Equal(o.Occurred) {
			t.Fatalf("event %d: %s at %v, in English %s at %v", e.Seq, e.Kind, e.At, o.Kind, o.At)
		}
		if a, b := payloadWithoutText(t, e), payloadWithoutText(t, o); !reflect.DeepEqual(a, b) {
			t.Errorf("event %d, %s:\n%v\n%v", e.Seq, e.Kind, a, b)
		}
	}
}

// unversionedKind returns an event's type without its version. A setup that has
// a locale uses a later version.
func unversionedKind(e meeting.Event) string {
	kind, _, _ := strings.Cut(e.Kind, "/")
	return kind
}

// untranslated matches strings that are not prose: IDs, states, ballot marks
// and times.
var untranslated = regexp.MustCompile(`^[a-z0-9.-]+$|^\d{4}-\d\d-\d\dT`)

// payloadWithoutText returns the payload of e without its prose and its locale.
func payloadWithoutText(t *testing.T, e meeting.Event) any {
	t.Helper()
	var body any
	if err := json.Unmarshal(e.Body, &body); err != nil {
		t.Fatal(err)
	}
	var strip func(any) any
	strip = func(v any) any {
		switch v := v.(type) {
		case string:
			if !untranslated.MatchString(v) {
				return ""
			}
		case []any:
			for i := range v {
				v[i] = strip(v[i])
			}
		case map[string]any:
			delete(v, "locale")
			for k := range v {
				v[k] = strip(v[k])
			}
		}
		return v
	}
	return strip(body)
}

func TestEnglishConference_Outcome(t *testing.T) {
	events, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	m := mustReplay(t, events)
	for id, want := range map[meeting.ID][]string{
		"co-nganh": {
			"Department of Planning and Finance", "Department of International Law",
			"Department of Civil and Economic Law",
			"Department of Emulation and Commendation",
		},
		"co-chinh-phu": {"Department of International Law", "Department of Civil and Economic Law"},
	} {
		if got := m.LastRound(m.Election(id)).Verdict.Elected; !slices.Equal(got, want) {
			t.Errorf("%s: %q", id, got)
		}
	}
	if name := m.Guests[0].Person.Called(); name != "Mr Phan Chí Hiếu" {
		t.Errorf("the guest is called %s", name)
	}
	if !strings.HasPrefix(m.Info.Notice, "Illustrative figures") {
		t.Errorf("notice %q", m.Info.Notice)
	}
	for _, election := range m.Elections {
		if !strings.HasPrefix(election.Rule.Source, "Illustrative rule") {
			t.Errorf("the rule of %s is not marked as illustrative: %q", election.Name, election.Rule.Source)
		}
	}
}

func TestEnglishConference_HasNoVietnamese(t *testing.T) {
	events, err := english.Finished()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range events {
		if at := findNonEnglish(string(e.Body)); at != "" {
			t.Errorf("event %d, %s: %s", e.Seq, e.Kind, at)
		}
	}
	meetings := map[string]*meeting.Meeting{"planned": mustReplay(t, events[:1]), "finished": mustReplay(t, events)}
	for state, m := range meetings {
		for _, kind := range paper.Kinds() {
			for _, d := range kind.Build(m) {
				if at := findNonEnglish(fmt.Sprintf("%+v", d)); at != "" {
					t.Errorf("%s, %s: %s", state, d.File, at)
				}
			}
		}
	}
}

// findNonEnglish returns the text around the first non-ASCII letter, or "" if
// there is none. It ignores the three names from the newspaper report.
func findNonEnglish(text string) string {
	text = strings.NewReplacer("Bạch Quốc An", "", "Phan Anh Tuấn", "", "Phan Chí Hiếu", "").Replace(text)
	i := strings.IndexFunc(text, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsLetter(r) })
	if i < 0 {
		return ""
	}
	return text[max(0, i-20):min(len(text), i+40)]
}

func TestEnglishConference_MotionsStartWithThat(t *testing.T) {
	motions := 0
	for _, s := range english.course() {
		if r, ok := s.Body.(meeting.RoundOpened); ok && r.Election == "" {
			motions++
			if !strings.HasPrefix(r.Question, "That ") || strings.HasSuffix(r.Question, ".") {
				t.Errorf("%q", r.Question)
			}
		}
	}
	if motions != 4 {
		t.Errorf("%d motions", motions)
	}
}
