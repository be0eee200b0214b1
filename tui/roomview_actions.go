package tui

import (
	"strconv"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// sceneActions have the secretary choose what the hall sees, from any screen.
func sceneActions(c *ui.Context) []ui.Action {
	return []ui.Action{
		ui.DialogAction(nil, text.RoomShow, nil, func() dialog.Dialog { return hallPick(c) }),
		ui.DialogAction(nil, text.RoomSendMessage, nil, func() dialog.Dialog { return messageForm(c) }),
		ui.DialogAction(nil, text.SceneBreak, nil, func() dialog.Dialog { return breakForm(c) }),
	}
}

// hallPick offers what can be shown to the hall.
func hallPick(c *ui.Context) dialog.Dialog {
	opts := []dialog.Option{
		{
			Label:  c.T(text.RoomFollow),
			Detail: sceneName(c.Frame, c.Meeting, roomview.AutoScene(c.Meeting)),
			Out:    ui.SetRoomChoice{Choice: roomview.Choice{}},
		},
		{Label: c.T(text.RoomText), Out: ui.OpenDialog{Dialog: messageForm(c)}},
		{Label: c.T(text.RoomPause), Out: ui.OpenDialog{Dialog: breakForm(c)}},
	}
	for _, p := range roomview.AvailableScenes(c.Meeting) {
		opts = append(opts,
			dialog.Option{
				Label: text.Capitalise(sceneName(c.Frame, c.Meeting, p)),
				Out:   ui.SetRoomChoice{Choice: roomview.PinScene(c.Meeting, p)},
			})
	}
	return dialog.NewPick(text.Capitalise(c.T(text.RoomShow)), opts, nil)
}

func messageForm(c *ui.Context) dialog.Dialog {
	fields := []dialog.Field{{Label: text.RoomTextAsk, Lines: 4, Hint: c.T(text.RoomTextHint)}}
	return dialog.NewForm(text.Capitalise(c.T(text.SceneMessage)), fields, c.Explain,
		func(v []string) (request.Request, error) {
			if v[0] == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			return ui.SetRoomChoice{
				Choice: roomview.Choice{
					Scene: roomview.Scene{Kind: roomview.Message}, Text: v[0], ChosenAfter: c.Meeting.Head().Seq,
				},
			}, tooLong(v[0])
		})
}

func breakForm(c *ui.Context) dialog.Dialog {
	const usual, most = "15", 600 // minutes
	return dialog.NewForm(text.Capitalise(c.T(text.SceneBreak)), []dialog.Field{
		{Label: text.RoomMinutes, Value: usual},
		{Label: text.RoomBreakText, Value: c.InMeetingLanguage(text.RoomBreak)},
	}, c.Explain, func(v []string) (request.Request, error) {
		n, err := strconv.Atoi(v[0])
		if err != nil || n < 1 || n > most {
			return nil, &meeting.Refusal{Why: text.ErrNumber, Details: []any{v[0]}}
		}
		until := c.Clock().Add(time.Duration(n) * time.Minute)
		return ui.SetRoomChoice{Choice: roomview.Choice{
			Scene: roomview.Scene{Kind: roomview.Break}, Text: v[1], Until: until, ChosenAfter: c.Meeting.Head().Seq,
		}}, tooLong(v[1])
	})
}

// longest is how long a message to the hall may be, in letters: as much as can be read.
const longest = 600

func tooLong(s string) error {
	if n := utf8.RuneCountInString(s); n > longest {
		return &meeting.Refusal{Why: text.ErrTooLong, Details: []any{n, longest}}
	}
	return nil
}

var sceneNames = map[roomview.SceneKind]lang.Text{
	roomview.Slide:       text.SceneSlide,
	roomview.Item:        text.SceneItem,
	roomview.RollCall:    text.SceneRoll,
	roomview.Speaker:     text.SceneSpeaker,
	roomview.Candidates:  text.SceneCandidates,
	roomview.Count:       text.SceneCount,
	roomview.Result:      text.SceneResult,
	roomview.ResultTable: text.SceneTable,
	roomview.Decision:    text.SceneDecision,
	roomview.Pledge:      text.ScenePledge,
	roomview.Scores:      text.SceneScores,
	roomview.Actions:     text.SceneActions,
	roomview.Message:     text.SceneMessage,
	roomview.Break:       text.SceneBreak,
}

// sceneName says what the hall sees of a meeting.
func sceneName(f widget.Frame, m *meeting.Meeting, p roomview.Scene) string {
	name := f.T(sceneNames[p.Kind])
	if r := m.Round(p.ID); p.Kind == roomview.Count && r != nil && !r.Method.Secret() {
		name = f.T(text.SceneHands)
	}
	about := ""
	switch p.Kind {
	case roomview.Candidates:
		about = m.Title(p.ID).Name
	case roomview.Count, roomview.Result, roomview.ResultTable:
		r := m.Round(p.ID)
		if p.Kind == roomview.Count {
			r = m.Pile(r)
		}
		about = roomview.VoteHeading(f, r)
	case roomview.Decision:
		if n := m.Decision(p.ID).Number; n > 0 {
			about = strconv.Itoa(n)
		}
	}
	if about != "" {
		name += " · " + about
	}
	return name
}
