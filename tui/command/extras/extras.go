// Package extras is where the parts lie that the program can do without, a folder each. One is part of the program by its line in main.go;
// to take it out, delete that line, its folder, and the tests elsewhere whose names begin with the folder's. Nothing outside this folder
// may import an extra, and no extra another. Kinds of events stay in meeting: every build reads every record.
package extras

import (
	"context"

	"thuky/data"
	"thuky/data/live"
	"thuky/tui"
	"thuky/tui/internal/roomview"
)

// Screens are called before the secretary's screen opens, to add to its options; what they return is called once it has closed. An
// extra that is another place for records adds itself to data.Places instead.
var Screens []func(desk data.Backend, opts *tui.Options) (closed func())

// Feed brings what a running program tells of a meeting to a window of the hall.
func Feed(ctx context.Context, watch *live.Watch) roomview.Feed {
	return func(again bool) (roomview.FeedItem, error) {
		if again {
			watch.Restart()
		}
		s, err := watch.Next(ctx)
		return roomview.FeedItem{Reset: s.Fresh, Event: s.Event, View: s.View}, err
	}
}
