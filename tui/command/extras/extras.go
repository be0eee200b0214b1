// Package extras connects optional features to the program. UIHooks lets a
// feature extend the user interface, and RoomFeed lets it follow a meeting.
//
// Each feature is a folder below this one, except for the etcd store in
// data/etcd. A blank import in main.go includes it. To remove a feature, delete
// that import, its folder, and the test files elsewhere whose names start with
// the folder's name.
//
// Only main.go may import a feature, and features may not import each other.
// This package may import data and tui, but not tui/command. Event types always
// belong in package meeting, so that every build can read every record.
//
// Its tests are in tui/command/devices*_test.go.
package extras

import (
	"context"

	"thuky/data"
	"thuky/data/live"
	"thuky/tui"
	"thuky/tui/internal/roomview"
)

// UIHooks are called before the user interface starts, and may change its
// options. The function that a hook returns is called after the interface has
// closed. A feature that provides storage registers in data.Places instead.
var UIHooks []func(backend data.Backend, opts *tui.Options) (cleanup func())

// RoomFeed adapts a watch on the running program to a [roomview.Feed], from
// which a room view reads its updates. The feed stops when ctx ends.
func RoomFeed(ctx context.Context, watch *live.Watch) roomview.Feed {
	return func(resend bool) (roomview.FeedItem, error) {
		if resend {
			watch.Restart()
		}
		update, err := watch.Next(ctx)
		return roomview.FeedItem{
			Reset: update.Fresh, Event: update.Event, View: update.View, More: watch.IsBehind(),
		}, err
	}
}
