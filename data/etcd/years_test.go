package etcd_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/etcd"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting"
)

// conference is the demo's as it was held in another year, with as many notes as it takes to have so many events.
func conference(t testing.TB, year, events int) []meeting.Event {
	t.Helper()
	m := &meeting.Meeting{}
	enter := func(at time.Time, body meeting.Body) {
		e, err := m.Decide(body, at, at, meeting.SecretarySeat)
		fixture.Must(t, err)
		fixture.Must(t, m.Apply(e))
	}
	setup, course := demo.Setup(), demo.Course()
	setup.Info.Year = year
	enter(course[0].At.AddDate(0, 0, -1), meeting.Created{Setup: setup})
	end := len(course) - 1 // it is adjourned
	for _, s := range course[:end] {
		enter(s.At, s.Body)
	}
	for n := 0; len(m.Trail()) < events-1; n++ {
		item := m.Items[n%len(m.Items)].ID
		enter(course[end].At, meeting.ItemNoted{
			Item: item, Note: fmt.Sprintf("Ý kiến thứ %d: nhất trí với báo cáo, đề nghị bổ sung số liệu.", n),
		})
	}
	enter(course[end].At, course[end].Body)
	record := make([]meeting.Event, len(m.Trail()))
	for i, s := range m.Trail() {
		record[i] = s.Event
	}
	return record
}

// What an office waits for that has kept its meetings for ten years, up to 1,000 of them, or with -long 10,000: the list, a meeting, and the
// table of all that those of a year propose.
func BenchmarkManyMeetings(b *testing.B) {
	const years, events, writers = 10, 300, 4
	cluster := etcdtest.Start(b, 1, "--quota-backend-bytes", fmt.Sprint(8<<30))
	s, err := etcd.Open(cluster.URL(), "office")
	fixture.Must(b, err)
	b.Cleanup(func() { fixture.Must(b, s.Close()) })
	var held [years][]meeting.Event
	for i := range held {
		held[i] = conference(b, 2011+i, events)
	}
	there := 0
	for _, all := range []int{100, 1000, 10_000}[:fixture.Times(2, 3)] {
		begun, put := time.Now(), all-there
		next := make(chan int)
		var writing sync.WaitGroup
		for range writers {
			writing.Go(func() {
				for i := range next {
					fixture.Must(b, s.Import(fmt.Sprintf("hoi-nghi-%05d", i), held[i%years]))
				}
			})
		}
		for ; there < all; there++ {
			next <- there
		}
		close(next)
		writing.Wait()
		b.Logf("%d meetings were put in within %v", put, time.Since(begun).Round(time.Second/10))

		b.Run(fmt.Sprintf("%d/list", all), func(b *testing.B) {
			for b.Loop() {
				list, err := s.Summaries()
				if err != nil || len(list) != all {
					b.Fatalf("%d meetings, %v", len(list), err)
				}
			}
		})
		b.Run(fmt.Sprintf("%d/open", all), func(b *testing.B) {
			for b.Loop() {
				record, err := s.Events("hoi-nghi-00042")
				if err != nil || len(record) != events {
					b.Fatalf("%d events, %v", len(record), err)
				}
			}
		})
		b.Run(fmt.Sprintf("%d/year", all), func(b *testing.B) {
			for b.Loop() {
				rows, err := data.Proposed(s, 2020, func(err error) { b.Error(err) })
				if err != nil || len(rows) < all/years {
					b.Fatalf("%d proposed, %v", len(rows), err)
				}
			}
		})
	}
}
