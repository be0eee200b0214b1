package projector

import (
	"slices"
	"strconv"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// sceneActions returns the actions that choose what the room view shows.
func sceneActions(c *ui.Context) []ui.Action {
	show := ui.DialogAction(nil, text.RoomShow, nil, func() dialog.Dialog { return scenePicker(c) })
	show.Variants = []ui.Action{ui.RequestAction(text.ShowDirections, showDirections)}
	return []ui.Action{show, ui.DialogAction(nil, text.SceneBreak, nil, func() dialog.Dialog { return breakForm(c) })}
}

// scenePicker returns a list of everything that the room view can show.
func scenePicker(c *ui.Context) dialog.Dialog {
	pinned := roomview.PinScene(c.Meeting, roomview.Scene{}) // it reads the whole meeting, so the options share it
	opts := []dialog.Option{
		{
			Label:  c.T(text.RoomFollow),
			Detail: sceneName(c.Frame, c.Meeting, pinned.Replaced),
			Result: ui.SetRoomChoice{Choice: roomview.Choice{}},
		},
		{
			ID: text.MessageOption, Label: name.Capitalise(c.T(text.RoomSendMessage)), Result: ui.OpenDialog{
				Dialog: roomMessageForm(c),
			},
		},
		{Label: c.T(text.RoomPause), Result: ui.OpenDialog{Dialog: breakForm(c)}},
	}
	for _, scene := range roomview.AvailableScenes(c.Meeting) {
		pinned.Scene = scene
		opts = append(opts,
			dialog.Option{
				Label:  name.Capitalise(sceneName(c.Frame, c.Meeting, scene)),
				Result: ui.SetRoomChoice{Choice: pinned},
			})
	}
	opts = slices.Concat(opts, textOptions(c), attachmentOptions(c))
	return dialog.NewPick(name.Capitalise(c.T(text.RoomShow.Label)), opts, nil)
}

// roomMessageForm returns a form for a message to show in the room view.
func roomMessageForm(c *ui.Context) dialog.Dialog {
	field := dialog.Field{Label: text.RoomTextAsk, TextBox: dialog.TextBox{Lines: 4}, Hint: c.T(text.RoomTextHint)}
	return c.FieldForm(name.Capitalise(c.T(text.SceneMessage)), field, func(message string) (request.Request, error) {
		if message == "" {
			return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
		}
		return ui.SetRoomChoice{
			Choice: roomview.Choice{
				Scene: roomview.Scene{Kind: roomview.Message}, Text: message, ChosenAfter: c.Meeting.Head().Seq,
			},
		}, checkRoomMessageLength(message)
	})
}

// breakForm returns a form that announces a break of some minutes in the room
// view.
func breakForm(c *ui.Context) dialog.Dialog {
	const defaultMinutes, maxMinutes = "15", 600 // minutes
	type answers struct {
		minutes int
		message string
	}
	questions := []ui.Question[answers]{
		ui.ParsedQuestion(text.RoomMinutes, defaultMinutes, "", func(a *answers, s string) (err error) {
			a.minutes, err = strconv.Atoi(s)
			if err != nil || a.minutes < 1 || a.minutes > maxMinutes {
				return &meeting.Refusal{Why: text.ErrNumber, Details: []any{s}}
			}
			return nil
		}),
		ui.TextQuestion(text.RoomBreakText, c.InMeetingLanguage(text.RoomBreak), "",
			func(a *answers) *string { return &a.message }),
	}
	title := name.Capitalise(c.T(text.SceneBreak.Label))
	return ui.QuestionForm(c.Explain, title, questions, answers{}, func(a answers) (request.Request, error) {
		return ui.SetRoomChoice{Choice: roomview.Choice{
			Scene: roomview.Scene{Kind: roomview.Break}, Text: a.message, ChosenAfter: c.Meeting.Head().Seq,
			Until: c.Clock().Add(time.Duration(a.minutes) * time.Minute),
		}}, checkRoomMessageLength(a.message)
	})
}

// maxRoomMessageLength is the most characters that an audience can read in one
// message.
const maxRoomMessageLength = 600

// checkRoomMessageLength returns an error if s is too long for the room view.
func checkRoomMessageLength(s string) error {
	if n := utf8.RuneCountInString(s); n > maxRoomMessageLength {
		return &meeting.Refusal{Why: text.ErrTooLong, Details: []any{n, maxRoomMessageLength}}
	}
	return nil
}

var sceneNames = map[roomview.SceneKind]lang.Text{
	roomview.Slide:       text.SceneSlide,
	roomview.Tellers:     text.SceneTellers,
	roomview.Motion:      text.SceneMotion,
	roomview.Rules:       text.SceneRules,
	roomview.Item:        text.SceneItem,
	roomview.Programme:   text.SceneProgramme,
	roomview.RollCall:    text.SceneRoll,
	roomview.Speaker:     text.SceneSpeaker,
	roomview.Guest:       text.SceneGuest,
	roomview.Candidates:  text.SceneCandidates,
	roomview.Count:       text.SceneCount,
	roomview.Result:      text.SceneResult,
	roomview.ResultTable: text.SceneTable,
	roomview.Decision:    text.SceneDecision,
	roomview.Pledge:      text.ScenePledge,
	roomview.Scores:      text.SceneScores,
	roomview.Actions:     text.SceneActions,
	roomview.Message:     text.SceneMessage,
	roomview.Passage:     text.SceneText,
	roomview.Section:     text.SceneText,
	roomview.Reading:     text.SceneReading,
	roomview.Directions:  text.SceneActions,
	roomview.File:        text.SceneFile,
	roomview.Break:       text.SceneBreak.Label,
}

// sceneName returns a short description of scene, including the vote, election,
// resolution or guest that it concerns.
func sceneName(f widget.Frame, m *meeting.Meeting, scene roomview.Scene) string {
	name := f.T(sceneNames[scene.Kind])
	if r := m.Round(scene.ID); scene.Kind == roomview.Count && r != nil && !r.Method.Secret() {
		name = f.T(text.SceneHands)
	}
	subject := ""
	switch scene.Kind {
	case roomview.Guest:
		subject = roomview.FindGuest(m, scene.ID).Person.Called()
	case roomview.Candidates:
		name, subject = f.About(m.Election(scene.ID)).T(text.SceneCandidates), m.Election(scene.ID).Name
	case roomview.Count, roomview.Result, roomview.ResultTable:
		r := m.Round(scene.ID)
		if scene.Kind == roomview.Count {
			r = m.Pile(r)
		}
		subject = roomview.VoteHeading(f, r)
	case roomview.Decision:
		if n := m.Decision(scene.ID).Number; n > 0 {
			subject = strconv.Itoa(n)
		}
	}
	if subject != "" {
		name += " · " + subject
	}
	return name
}
