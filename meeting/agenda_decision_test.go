package meeting

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

// TestHeadsAnnounced_ReplacesEarlierAnnouncement also checks that announcements
// get no decision number.
func TestHeadsAnnounced_ReplacesEarlierAnnouncement(t *testing.T) {
	r := newHarnessAt(t, "item")
	heads := Heads{
		ID: "h1", Year: 2021, Head: Person{Name: "Bạch Quốc An"}, Deputies: []Person{{Name: "Phan Anh Tuấn"}},
	}
	r.do(HeadsAnnounced{heads})
	heads.ID, heads.Number = "h2", "05/QĐ-BTP"
	r.do(HeadsAnnounced{heads})
	if r.m.Heads.Number != "05/QĐ-BTP" || r.m.Decision("h1").Struck == "" || r.m.Decision("h2").Number != 0 {
		t.Errorf("%+v", r.m.Heads)
	}
	r.do(DecisionStruck{"h2", "Chưa có Quyết định"})
	if r.m.Heads != nil {
		t.Error("the heads remain after their announcement was cancelled")
	}
	r.undo()
	if r.m.Heads == nil || r.m.Decision("h2").Struck != "" {
		t.Error("undo did not restore the announcement")
	}
}

func TestDirectiveChanged_UpdatesAction(t *testing.T) {
	r := newHarnessAt(t, "item")
	d := NewDirective{ID: "v2", By: "Thứ trưởng", Text: "Kiện toàn Hội đồng", Owner: "Các đơn vị"}
	r.do(DirectiveGiven{NewDirective: d})
	d.Due = "2021-06-30"
	r.do(DirectiveChanged{d, "Thanh tra Bộ"}, DirectiveDone{"v2", true})
	got := *r.m.findAction("v2")
	if got.NewDirective != d || got.With != "Thanh tra Bộ" || !got.Done || got.Item != "i2" {
		t.Errorf("%+v", got)
	}
}

func preparedCeremony() CeremonyPrepared {
	return CeremonyPrepared{Ceremony{
		Heads: &Heads{
			Year: 2021, Head: Person{Name: "Lê Văn Sẵn"}, Deputies: []Person{{Name: "Hà Thị Trước"}},
			Number: "25/QĐ-BTP",
		},
		Directions: []string{"Đổi mới nội dung thi đua", "Nhân rộng điển hình"},
	}}
}

func init() {
	goldenRecords["every-ceremony"] = func(r *harness) {
		r.do(Created{defaultSetup()}, preparedCeremony(), ItemBegun{"i1"}, Closed{})
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return preparedCeremony() })
	outcomeTable = append(outcomeTable, "ceremony-prepared/1 +")
	randomBodies["ceremony-prepared/1"] = func(d generator) Body {
		b := preparedCeremony()
		b.Directions = append([]string(nil), b.Directions[:d.upTo(len(b.Directions))]...)
		return b
	}
}

func TestCeremonyPrepared_RejectsEmptyOrUnchangedContent(t *testing.T) {
	r := newHarnessWithShares(t)
	r.wantRefusal(CeremonyPrepared{}, ErrNoChange)
	r.wantRefusal(CeremonyPrepared{Ceremony{Directions: []string{""}}}, ErrEmpty)
	r.wantRefusal(CeremonyPrepared{Ceremony{Heads: &Heads{Year: 2021}}}, ErrEmpty)
	r.do(preparedCeremony())
	r.wantRefusal(preparedCeremony(), ErrNoChange)
}

func TestCeremonyPrepared_ReachesNoDocument(t *testing.T) {
	r := newHarnessWithShares(t)
	r.do(preparedCeremony())
	documents := DumpPapers(r.m)
	for _, file := range slices.Sorted(maps.Keys(documents)) {
		for _, words := range []string{"Lê Văn Sẵn", "25/QĐ-BTP", "Nhân rộng điển hình"} {
			if strings.Contains(documents[file], words) {
				t.Errorf("%s has %q", file, words)
			}
		}
	}
}
