package etcd

import (
	"fmt"
	"sync"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/etcd/etcdtest"
	"thuky/data/fixture"
	"thuky/meeting"
)

// paddedConference returns the record of the demo conference in another year,
// padded with notes to the given number of events.
func paddedConference(t testing.TB, year, events int) []meeting.Event {
	t.Helper()
	m := &meeting.Meeting{}
	add := func(at time.Time, body meeting.Body) {
		e, err := m.Decide(body, at, at, meeting.SecretarySeat)
		fixture.Must(t, err)
		fixture.Must(t, m.Apply(e))
	}
	setup, course := demo.Setup(), demo.Course()
	setup.Info.Year = year
	add(course[0].At.AddDate(0, 0, -1), meeting.Created{Setup: setup})
	end := len(course) - 1 // the step that closes the meeting
	for _, s := range course[:end] {
		add(s.At, s.Body)
	}
	for n := 0; len(m.Trail()) < events-1; n++ {
		item := m.Items[n%len(m.Items)].ID
		add(course[end].At, meeting.ItemNoted{
			Item: item, Note: fmt.Sprintf("Ý kiến thứ %d: nhất trí với báo cáo, đề nghị bổ sung số liệu.", n),
		})
	}
	add(course[end].At, course[end].Body)
	record := make([]meeting.Event, len(m.Trail()))
	for i, s := range m.Trail() {
		record[i] = s.Event
	}
	return record
}

// BenchmarkManyMeetings measures listing meetings, opening one and summarising
// a year's proposals, with up to 1,000 meetings from ten years, or 10,000 with
// -long.
// The long run needs several gigabytes of memory for each server.
func BenchmarkManyMeetings(b *testing.B) {
	const years, events, writers = 10, 300, 4
	cluster := etcdtest.Start(b, 1, "--quota-backend-bytes", fmt.Sprint(8<<30))
	s, err := openCluster(cluster.URL(), "office")
	fixture.Must(b, err)
	b.Cleanup(func() { fixture.Must(b, s.Close()) })
	var records [years][]meeting.Event
	for i := range records {
		records[i] = paddedConference(b, 2011+i, events)
	}
	stored := 0
	for _, total := range []int{100, 1000, 10_000}[:fixture.Times(2, 3)] {
		begun, put := time.Now(), total-stored
		next := make(chan int)
		var writing sync.WaitGroup
		for range writers {
			writing.Go(func() {
				for i := range next {
					fixture.Must(b, s.Import(fmt.Sprintf("hoi-nghi-%05d", i), records[i%years]))
				}
			})
		}
		for ; stored < total; stored++ {
			next <- stored
		}
		close(next)
		writing.Wait()
		b.Logf("%d meetings were put in within %v", put, time.Since(begun).Round(time.Second/10))

		b.Run(fmt.Sprintf("%d/list", total), func(b *testing.B) {
			for b.Loop() {
				list, err := s.Summaries()
				if err != nil || len(list) != total {
					b.Fatalf("%d meetings, %v", len(list), err)
				}
			}
		})
		b.Run(fmt.Sprintf("%d/open", total), func(b *testing.B) {
			for b.Loop() {
				record, err := s.Events("hoi-nghi-00042")
				if err != nil || len(record) != events {
					b.Fatalf("%d events, %v", len(record), err)
				}
			}
		})
		b.Run(fmt.Sprintf("%d/year", total), func(b *testing.B) {
			for b.Loop() {
				rows, err := data.Proposed(s, 2020, func(err error) { b.Error(err) })
				if err != nil || len(rows) < total/years {
					b.Fatalf("%d proposed, %v", len(rows), err)
				}
			}
		})
	}
}
