package terminal

import (
	"encoding/binary"
	"strings"
	"testing"

	xwindows "github.com/charmbracelet/x/windows"
	"golang.org/x/sys/windows"
)

func TestConsoleInput_TranslatesEvents(t *testing.T) {
	type events = []xwindows.InputRecord
	event := func(kind uint16, words ...uint16) xwindows.InputRecord {
		record := xwindows.InputRecord{EventType: kind}
		for i, word := range words {
			binary.LittleEndian.PutUint16(record.Event[2*i:], word)
		}
		return record
	}
	down := func(char uint16) xwindows.InputRecord { return event(windows.KEY_EVENT, 1, 0, 1, 0, 0, char) }
	up := func(key, char uint16) xwindows.InputRecord { return event(windows.KEY_EVENT, 0, 0, 1, key, 0, char) }
	resize := event(windows.WINDOW_BUFFER_SIZE_EVENT, 100, 30)
	for name, test := range map[string]struct {
		events events
		want   string
	}{
		"letter":         {events{down('ệ'), up(0, 'ệ')}, "ệ"},
		"Ctrl+Z":         {events{down(0x1A)}, "\x1a"},
		"surrogate pair": {events{down(0xD83D), up(0, 0xD83D), down(0xDE00), up(0, 0xDE00)}, "😀"},
		"half a pair":    {events{down(0xD83D), down('a')}, "a"},
		"Alt code":       {events{up(windows.VK_MENU, '£'), up(windows.VK_MENU, 0)}, "£"},
		"same size":      {events{resize, resize}, "\x1b[8;30;100t"},
		"focus":          {events{event(windows.FOCUS_EVENT, 1), event(windows.FOCUS_EVENT)}, "\x1b[I\x1b[O"},
	} {
		var in consoleInput
		var got strings.Builder
		for _, record := range test.events {
			got.WriteString(in.translate(record))
		}
		if got.String() != test.want {
			t.Errorf("%s: got %q, want %q", name, got.String(), test.want)
		}
	}
}

func TestConsoleInput_HasNoName(t *testing.T) {
	if _, ok := any(&consoleInput{}).(interface{ Name() string }); ok {
		t.Error("Bubble Tea would use its own console reader")
	}
}
