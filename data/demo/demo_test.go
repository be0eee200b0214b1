package demo

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

var update = flag.Bool("update", false, "rewrite the golden files")

func TestSetup_MembersMatchNewspaperReport(t *testing.T) {
	want := []string{
		"Văn phòng Bộ", "Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật dân sự - kinh tế", "Vụ Tổ chức cán bộ",
		"Vụ Các vấn đề chung về xây dựng pháp luật", "Cục Kế hoạch - Tài chính", "Vụ Pháp luật quốc tế",
		"Cục Công tác phía Nam",
		"Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin", "Vụ Thi đua - Khen thưởng",
		"Văn phòng Đảng - Đoàn thể",
	}
	var got []string
	for _, u := range Setup().Units {
		got = append(got, u.Name)
		if p := u.Representative; p.Name == "" && p.Office != "Đại diện "+u.Name {
			t.Errorf("%s is represented by %v", u.Name, p)
		}
	}
	if !slices.Equal(got, want) {
		t.Errorf("units: %q", got)
	}
}

func TestPlanned_IsReadyToStart(t *testing.T) {
	events, err := Planned()
	if err != nil {
		t.Fatal(err)
	}
	m := mustReplay(t, events)
	tellers := m.With(meeting.HeadTeller, meeting.Teller)
	if m.Phase() != meeting.Planned || len(m.Items) != 13 || len(m.Elections) != 2 || len(tellers) != 3 {
		t.Errorf("phase %s, %d items, %d titles", m.Phase(), len(m.Items), len(m.Elections))
	}
	if q := m.Quorum(); q.Members != 13 || q.Needed != 9 {
		t.Errorf("quorum %+v", q)
	}
	if !events[0].At.Before(m.Info.Start) {
		t.Errorf("set up at %v, after the start", events[0].At)
	}
	for _, election := range m.Elections {
		if !strings.Contains(election.Rule.Source, "minh họa") {
			t.Errorf("the rule of %s is not marked as illustrative: %q", election.Name, election.Rule.Source)
		}
	}
	if !strings.HasPrefix(m.Info.Notice, "Số liệu minh họa") {
		t.Errorf("notice %q", m.Info.Notice)
	}
}

func TestFinished_OutcomeMatchesNewspaperReport(t *testing.T) {
	events, err := Finished()
	if err != nil {
		t.Fatal(err)
	}
	m := mustReplay(t, events)
	if m.Phase() != meeting.Ended || len(m.OpenRounds()) != 0 {
		t.Errorf("phase %s, %d open rounds", m.Phase(), len(m.OpenRounds()))
	}
	for id, want := range map[meeting.ID][]string{
		"co-nganh":     {"Cục Kế hoạch - Tài chính", "Vụ Pháp luật quốc tế", "Vụ Pháp luật dân sự - kinh tế", "Vụ Thi đua - Khen thưởng"},
		"co-chinh-phu": {"Vụ Pháp luật quốc tế", "Vụ Pháp luật dân sự - kinh tế"},
	} {
		r := m.LastRound(m.Election(id))
		if v := r.Verdict; !slices.Equal(v.Elected, want) || v.Status != tally.Decided || !v.Balanced {
			t.Errorf("%s: %+v", r.Subject, v)
		}
	}
	if v := m.Round("ballot-sector").Verdict; v.Invalid != 1 || v.InvalidReasons[tally.ReasonOverMarked] != 1 {
		t.Errorf("invalid papers: %v", v.InvalidReasons)
	}
	h := m.Heads
	rightPeople := h.Head.Name == "Bạch Quốc An" && len(h.Deputies) == 1 && h.Deputies[0].Name == "Phan Anh Tuấn"
	if !rightPeople || h.Number != "" || h.Date != "" {
		t.Errorf("heads %+v", h)
	}
	if m.Present() != 12 || m.Counted(meeting.Excused) != 1 || m.Signed() != 12 {
		t.Errorf("%d present, %d excused, %d signed", m.Present(), m.Counted(meeting.Excused), m.Signed())
	}
	if len(m.Actions) != 5 || len(m.Decisions) != 7 {
		t.Errorf("%d actions, %d decisions", len(m.Actions), len(m.Decisions))
	}
	for _, it := range m.Items {
		if it.State() != meeting.ItemDone {
			t.Errorf("%s is not over", it.Name)
		}
	}
}

// Every personal name in the record is one of the three in the newspaper
// report.
func TestFinished_HasNoInventedNames(t *testing.T) {
	events, err := Finished()
	if err != nil {
		t.Fatal(err)
	}
	known := []string{"Bạch Quốc An", "Phan Anh Tuấn", "Phan Chí Hiếu"}
	named := regexp.MustCompile(`"name":"((?:\p{Lu}\p{Ll}* ){2,3}\p{Lu}\p{Ll}*)"` +
		`|(?:[ôÔ]ng|[bB]à|[đĐ]ồng chí|Thứ trưởng|Bộ trưởng) ((?:\p{Lu}\p{Ll}+ ?){2,4})`)
	found := 0
	for _, e := range events {
		for _, match := range named.FindAllStringSubmatch(string(e.Body), -1) {
			name := strings.TrimSpace(match[1] + match[2])
			found++
			if !slices.Contains(known, name) && name != "Bộ Tư" { // from "Thứ trưởng Bộ Tư pháp"
				t.Errorf("event %d names %q", e.Seq, name)
			}
		}
	}
	if found < 10 {
		t.Errorf("only %d names found: the pattern must be missing some", found)
	}
	s := Setup()
	for _, o := range s.Officers {
		if o.Person.Name != "" {
			t.Errorf("%s is %s", o.Role, o.Person.Name)
		}
	}
}

// Recording the steps again, with fresh counts and hashes, reproduces the
// embedded record. When you change a demo, copy its old record to testdata,
// because every record ever released must still replay.
func TestSteps_ReproduceRecord(t *testing.T) {
	for _, c := range []Record{ID, Record(english.ID()), Club} {
		m := &meeting.Meeting{}
		var got bytes.Buffer
		for i, s := range c.steps() {
			if d, ok := s.Body.(meeting.RoundDeclared); ok {
				counted, err := m.Declare(m.Round(d.Round), "")
				if err != nil {
					t.Fatalf("%s, event %d: %v", c, i+1, err)
				}
				s.Body = counted
			}
			e, err := m.Decide(s.Body, s.At, s.At, meeting.SecretarySeat)
			if err == nil {
				err = m.Apply(e)
			}
			if err != nil {
				t.Fatalf("%s, event %d: %v", c, i+1, err)
			}
			got.Write(append(e.Encode(), '\n'))
		}
		checkGolden(t, filepath.Join("..", string(c)+".jsonl"), got.Bytes())
	}
}

func TestOldRecords_StillReplay(t *testing.T) {
	paths, err := filepath.Glob("testdata/*.jsonl")
	if err != nil || len(paths) == 0 {
		t.Fatal("no records", err)
	}
	for _, path := range paths {
		raw, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var events []meeting.Event
		for line := range bytes.Lines(raw) {
			e, err := meeting.DecodeEvent(bytes.TrimSuffix(line, []byte("\n")))
			if err != nil {
				t.Fatalf("%s: %v", path, err)
			}
			events = append(events, e)
		}
		if m := mustReplay(t, events); m.Phase() != meeting.Ended {
			t.Errorf("%s ends %s", path, m.Phase())
		}
	}
}

func mustReplay(t *testing.T, events []meeting.Event) *meeting.Meeting {
	t.Helper()
	m, err := meeting.Fold(events)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// checkGolden compares got with a file in testdata, byte for byte.
func checkGolden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatalf("%v (go test -update writes it)", err)
	}
	if !bytes.Equal(got, want) {
		t.Errorf("%s differs (go test -update rewrites it):\n%s", path, got)
	}
}
