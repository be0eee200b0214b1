package etcd

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

func TestImport_KeepsSignedTextLargerThanRequest(t *testing.T) {
	fixture.OutsideSample(t)
	url := etcdtest.Start(t, 1).URL()
	secretary := openMachine(t, url, "secretary")
	events, err := demo.Finished()
	fixture.Must(t, err)
	events = events[:slices.IndexFunc(events, func(e meeting.Event) bool { return e.Kind == meeting.Closed{}.Kind() })]
	record := func(bodies ...meeting.Body) {
		later, err := meeting.Continue(events, bodies, events[len(events)-1].At, meeting.SecretarySeat)
		fixture.Must(t, err)
		events = slices.Concat(events, later)
		fixture.Must(t, secretary.Import(demo.ID, events))
		fixture.Must(t, secretary.catchUp())
	}
	record(meeting.Closed{Draft: true})
	lines := slices.Repeat([]string{strings.Repeat("Hội nghị đã nghe báo cáo. ", 600) + "Hết."}, 25)
	for _, it := range secretary.m.Items[:3] {
		key := meeting.TypedTextKey("long-" + it.ID)
		record(meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{{Key: key, Lines: lines}},
			Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(it.ID), Keys: []meeting.EntryKey{key}}},
		})
	}
	unsigned := paper.Minutes(secretary.m)
	record(paper.Sign(secretary.m)...)

	other := openMachine(t, url, "other")
	fixture.Must(t, other.catchUp())
	if text, _ := other.m.SignedText(); len(strings.Join(text.Public, "")) <= maxRequestSize {
		t.Fatal("the other machine has no signed text that needed several requests")
	}
	if !reflect.DeepEqual(paper.Minutes(other.m).Body, unsigned.Body) {
		t.Error("the other machine prints different minutes")
	}
}
