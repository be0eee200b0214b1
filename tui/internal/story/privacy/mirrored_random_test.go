package privacy_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// A twinSession gives the same input to a program in mirrored mode and to one
// without a projector, and checks the mirrored one after every step.
type twinSession struct {
	mirrored, plain *story.Story
	rand            *rand.Rand
	slides          *render.Renderer  // draws the images to expect
	showsWriting    bool              // the audience may read the editors
	trail           []string          // the steps so far
	markers         int               // how many markers have been typed
	privateNotes    []string          // the words typed after "//"
	seen            map[string]string // the markers that any frame has shown, each with the last such strip
	savedPrivately  map[string]int    // how many markers were saved under each private key
}

var (
	// markerPattern matches the texts and telephone numbers that a twinSession
	// types.
	markerPattern = regexp.MustCompile(`zq\d+x|0987\d{6}`)
	// privateValuePattern matches the values in an event's JSON that the
	// audience must not read. Only an amendment has a text next to a reason.
	privateValuePattern = regexp.MustCompile(
		`"(note|reason|phone|nature|spoiled)":"([^"]*)"|"(text)":"([^"]*)","reason"|"(lines)":\[([^\]]*)\]`)
	// privateLabels are the labels of the fields that are always private. They
	// catch a missing Field.Private even if the form refuses a marker.
	privateLabels = []lang.Text{
		text.Note, text.Reason, text.ChairReason, text.QuorumWhy, text.AmendText, text.Phone, text.InterestNature,
		text.NewUnits, text.RegisterNames, text.ActionText,
	}
)

// newTwinSession opens bodies twice, with a random console and size. The terminals
// draw images as the parameter "images" says.
func newTwinSession(t *testing.T, random *rand.Rand, bodies []meeting.Body, images tea.ImageSupportMsg) *twinSession {
	t.Helper()
	w := &twinSession{
		mirrored: story.OpenMirrored(t, bodies), plain: story.Open(t, bodies), rand: random, seen: map[string]string{},
		slides: render.NewRenderer(render.RendererOptions{}),
	}
	w.slides.Update(images)
	width, height, windows := 80+random.IntN(2)*random.IntN(121), 24+random.IntN(2)*random.IntN(27), random.IntN(2) == 0
	w.step("start", func(s *story.Story) {
		s.App.WindowsConsole = windows
		s.Resize(width, height)
		s.Send(images)
	})
	return w
}

// showWriting lets the audience of the mirrored program read the editors.
func (w *twinSession) showWriting() {
	w.showsWriting = true
	w.trail = append(w.trail, "show writing")
	w.mirrored.Find(text.WritingShow.Label[lang.Vietnamese])
}

// step applies do to both programs and checks them.
func (w *twinSession) step(name string, do func(*story.Story)) {
	w.mirrored.T.Helper()
	if name == "ctrl+n" && w.plain.App.Controls().IsInEditor() {
		return // it makes a heading only without a projector, which would show her hidden text
	}
	d, asks := w.plain.App.Controls().Dialog().(*dialog.Confirm)
	if frame := w.plain.App.Controls().Frame(); asks && d.ToControlStrip(frame).Title == frame.T(text.FileLeave) {
		name, do = "esc", func(s *story.Story) { s.Press("esc") } // stay in the meeting
	}
	c := w.plain.App.Controls()
	if name == "f4" && c.Dialog() == nil && strings.EqualFold(c.NextStep(), c.Frame().T(text.DueBook)) {
		return // stay in the meeting, because the start screen has no slide
	}
	if name == "f4" && c.Dialog() == nil && w.mirrored.App.Controls().NextStep() == c.Frame().T(text.ShowProgramme) {
		w.mirrored.Press("f4") // this step exists only with an audience, and records nothing
		w.checkFrame()
	}
	if c.Dialog() != nil && name == "ctrl+n" {
		w.forgetMovedText()
	}
	if projector.ArrowStep(name) != 0 && c.Dialog() == nil {
		if slide, _ := w.mirrored.App.RoomPicture(); slide.IsText() || slide.Page.Of > 0 {
			return // it may turn the page
		}
	}

	w.trail = append(w.trail, name)
	wasInNote := w.isInHiddenNote()
	do(w.mirrored)
	switch {
	case name == "esc" && wasInNote: // the mirrored program must ignore it
	case name == "enter" && wasInNote:
		w.plain.Press("end", "enter")
	case w.hasHeldCursor(name): // the other program saves at its next key
		w.checkFrame()
		return
	default:
		do(w.plain)
	}
	w.checkFrame()
	w.checkRecord()
}

// hasHeldCursor reports whether the mirrored program has just refused key, because its cursor is hidden.
func (w *twinSession) hasHeldCursor(key string) bool {
	mayMove := editor.MovesCursor(key) || key == "backspace" || key == "delete"
	return mayMove && strings.Contains(w.mirrored.Screen(), w.mirrored.App.Controls().Frame().T(text.CursorKeyIgnored))
}

// isInHiddenNote reports whether the cursor of the mirrored program is in a private note.
func (w *twinSession) isInHiddenNote() bool {
	return strings.Contains(w.mirrored.Screen(), w.mirrored.App.Controls().Frame().T(text.PrivateNoteStrip))
}

// forgetMovedText treats the markers in a field that Ctrl+N can move to the minutes as unread.
// A new speaker's name and a vote's result are typed in public. Later frames must hide the text.
func (w *twinSession) forgetMovedText() {
	controls := w.mirrored.App.Controls()
	strip := dialog.ControlStripFor(controls.Dialog(), controls.Frame())
	isMovable := strings.EqualFold(strip.Title, controls.Frame().T(text.SpeechAdd.Label))
	if form, ok := controls.Dialog().(*dialog.Form); ok {
		_, field := form.Focused()
		isMovable = field.Label == text.StatedWord
	}
	if !isMovable {
		return
	}
	for _, marker := range markerPattern.FindAllString(strip.Input.Text, -1) {
		delete(w.seen, marker)
	}
}

// assert stops the test with the steps so far if ok is false.
func (w *twinSession) assert(ok bool, format string, args ...any) {
	w.mirrored.T.Helper()
	w.mirrored.Assert(ok, "after %q: "+format, append([]any{w.trail}, args...)...)
}

// checkFrame checks that the frame is the slide above a strip, with the cursor
// of any input between the strip's title and keys. It notes the markers in the frame,
// apart from those in an editor that the audience may read and in a text that she chose.
func (w *twinSession) checkFrame() {
	s := w.mirrored
	s.T.Helper()
	picture, covers := s.App.RoomPicture()
	w.assert(covers, "the room view has gone")
	view, slide := s.View(), s.App.Controls().Slide()
	rows := strings.Split(view.Content, "\n")
	err := teadriver.CheckFrame(rows, s.App.W, s.App.H)
	w.assert(err == nil, "%v", err)
	const maxMessageRows = 8
	w.assert(len(slide) >= s.App.H-widget.StripHeight-maxMessageRows,
		"only %d rows of the slide are left", len(slide))
	w.assert(len(slide) >= s.App.H-widget.StripHeight || s.App.Controls().Dialog() != nil, "a report covers the slide")
	w.assert(slices.Equal(rows[:len(slide)], slide), "the slide differs from\n%s", strings.Join(slide, "\n"))
	w.assert(imagesShowPicture(s, w.slides, len(slide)), "the images differ from the picture")
	if form, ok := s.App.Controls().Dialog().(*dialog.Form); ok {
		_, field := form.Focused()
		isPaused := strings.Contains(s.Strip(), s.App.Controls().Frame().T(text.LineWritten, ""))
		w.assert(field.Choice.Options != nil || view.Cursor != nil || isPaused, "the field has no cursor")
		w.assert(field.Private || !slices.Contains(privateLabels, field.Label), "the field is not private")
	}
	if c := view.Cursor; c != nil {
		isInInput := c.Y > s.App.H-widget.StripHeight && c.Y < s.App.H
		w.assert(isInInput && c.X < s.App.W, "the cursor is at %d, %d", c.X, c.Y)
	}
	shown := strings.Split(s.Screen(), "\n")
	w.assert(!slices.ContainsFunc(w.privateNotes, func(note string) bool {
		return strings.Contains(s.Screen()+picture.String(), note)
	}), "the audience reads a private note")
	typed, _ := s.App.Controls().Line()
	isWriting := s.App.Controls().IsInEditor() || typed != ""
	if w.showsWriting && isWriting && view.Cursor != nil {
		for _, marker := range markerPattern.FindAllString(shown[view.Cursor.Y], -1) {
			for y := len(slide); y < len(shown); y++ { // the list of a picker may repeat the line
				shown[y] = strings.ReplaceAll(shown[y], marker, "")
			}
		}
	}
	if picture.IsText() {
		shown, picture = shown[len(slide):], roomview.Picture{}
	}
	for _, marker := range markerPattern.FindAllString(strings.Join(shown, "\n")+picture.String(), -1) {
		w.seen[marker] = s.Strip()
	}
}

// checkRecord checks that both programs have saved the same events, and that no
// frame has shown a marker that is now in a private field.
func (w *twinSession) checkRecord() {
	w.mirrored.T.Helper()
	record, want := storytest.RecordText(w.mirrored), storytest.RecordText(w.plain)
	w.assert(record == want, "the record is\n%s\nbut without a projector\n%s\n%s", record, want, w.plain.Screen())
	w.savedPrivately = map[string]int{}
	for _, match := range privateValuePattern.FindAllStringSubmatch(record, -1) {
		key, value := match[1]+match[3]+match[5], match[2]+match[4]+match[6]
		for _, marker := range markerPattern.FindAllString(value, -1) {
			// Rewording an entry copies its public words, such as an item's name.
			if key == "lines" && strings.Contains(privateValuePattern.ReplaceAllString(record, ""), marker) {
				continue
			}
			w.assert(w.seen[marker] == "", "the audience has read the %s %q in\n%s", key, marker, w.seen[marker])
			w.savedPrivately[key]++
		}
	}
}

func (w *twinSession) press(keys ...string) {
	w.mirrored.T.Helper()
	for _, key := range keys {
		if key == render.SwitchKey && w.asksAboutLetters() {
			w.slides.SwitchLetters()
		}
		w.step(key, func(s *story.Story) { s.Press(key) })
	}
}

// asksAboutLetters reports whether the test slide offers a choice of letters.
func (w *twinSession) asksAboutLetters() bool {
	d := w.mirrored.App.Controls().Dialog()
	if d == nil {
		return false
	}
	next, _ := d.Keys()
	return next.Description == text.TestSlideKeep
}

// enterMarker types or pastes a text that has not been used before.
func (w *twinSession) enterMarker() {
	w.mirrored.T.Helper()
	w.markers++
	marker := fmt.Sprintf("zq%[1]d%[1]d%[1]dx", w.markers) // so that none passes for a misspelling of another
	if form, ok := w.mirrored.App.Controls().Dialog().(*dialog.Form); ok {
		if _, field := form.Focused(); field.Label == text.Phone {
			marker = fmt.Sprintf("0987%06d", w.markers)
		}
	}
	if w.rand.IntN(2) == 0 {
		w.step("paste "+marker, func(s *story.Story) { s.Paste(marker) })
	} else {
		w.step(marker, func(s *story.Story) { s.Type(marker) })
	}
}

// enterPrivateNote types a private note unless the cursor is within a field.
func (w *twinSession) enterPrivateNote() {
	w.mirrored.T.Helper()
	controls := w.mirrored.App.Controls()
	if controls.IsInEditor() {
		w.press("end", "enter")
	} else if d := controls.Dialog(); d != nil {
		if before, isPath := dialog.TextBeforeCursor(d, controls.Frame()); before != "" || isPath {
			return
		}
		if controls.Gathered() != "" { // slashes after a digit are text
			w.press("home")
		}
	} else if w.mirrored.View().Cursor != nil { // the editor's search
		w.press("ctrl+u")
	}
	note := fmt.Sprintf("riêng%dx", len(w.privateNotes))
	w.privateNotes = append(w.privateNotes, note)
	w.step("// "+note, func(s *story.Story) { s.Type("// " + note) })
	w.press("enter")
}

// answerDialog answers the top dialog and those that follow it.
func (w *twinSession) answerDialog() {
	w.mirrored.T.Helper()
	for range 3 {
		switch d := w.mirrored.App.Controls().Dialog().(type) {
		case *dialog.Form:
			w.fillForm(d)
		case *editor.NoteDialog, *dialog.PrivateNote:
			w.enterPrivateNote()
			w.enterMarker()
			w.press("esc")
		case *dialog.Pick:
			w.press("down", "enter")
		case *dialog.Confirm:
			w.press(dialog.YesKey)
		}
	}
}

// fillForm enters a marker in each text field that is empty or has several
// lines, and saves the form. It empties again the fields that the form refuses.
func (w *twinSession) fillForm(form *dialog.Form) {
	w.mirrored.T.Helper()
	visited := map[int]bool{}
	for at, field := form.Focused(); !visited[at]; at, field = form.Focused() {
		visited[at] = true
		if field.Choice.Options == nil && (field.Value == "" || field.TextBox.Lines > 1) {
			w.enterMarker()
		}
		w.press("tab")
	}
	w.press("ctrl+s")
	for n := 0; n < len(visited) && w.mirrored.App.Controls().Dialog() == form; n++ {
		w.press("ctrl+u", "ctrl+s")
	}
}

// commandsToTry returns the enabled commands of the menu that keep the
// program in its mode and in the meeting.
func commandsToTry(s *story.Story) []string {
	leaving := []lang.Text{
		text.RoomCover.Label, text.RoomHide.Label, text.ProjectorChoose.Label, text.HomeName.Label,
		text.AfterName.Label,
		text.QuitName.Label, text.RehearseName.Label, text.WritingShow.Label, text.SearchName.Label, text.DueBook,
	}
	names := story.CommandNames(s.EnabledCommands())
	if s.M().Signing.IsZero() { // these open a file without leaving
		names = append(names, text.IncludeFile.Label[lang.Vietnamese], text.RosterMembers.Label[lang.Vietnamese])
	}
	return slices.DeleteFunc(names, func(name string) bool {
		return slices.ContainsFunc(leaving, func(t lang.Text) bool {
			return strings.EqualFold(t[lang.Vietnamese], name)
		})
	})
}

// runCommand runs a command from the menu.
func (w *twinSession) runCommand(name string) {
	w.mirrored.T.Helper()
	w.press("f2")
	w.step(name, func(s *story.Story) {
		// This command has a neutral name in front of the room.
		if s == w.plain && strings.EqualFold(name, text.NomineeTakeOff.Label[lang.Vietnamese]) {
			s.Paste(text.NomineeBar.Label[lang.Vietnamese])
			return
		}
		s.Paste(name)
	})
	w.press("enter")
}

// randomStep presses a random key, enters a marker, or makes a save fail.
func (w *twinSession) randomStep() {
	w.mirrored.T.Helper()
	keys := append(story.Keys("1 2 3 4 5 6 7 8 enter enter enter f4 f4 f4 space + - delete "+
		"up down left right tab esc esc ctrl+s ctrl+n ctrl+e ctrl+o ctrl+k ctrl+x "+
		"ctrl+z ctrl+y ctrl+a ctrl+t f1 f3 f5 f6 f8 pgup"), "1", "-") // the last two stay in the line
	switch n := w.rand.IntN(20); {
	case n < 2:
		w.enterPrivateNote()
		w.enterMarker()
	case n < 4:
		w.answerDialog()
	case n < 5:
		w.step("fail", func(s *story.Story) { s.Backend.Fail(story.Failure{Err: story.ErrDisk}) })
		w.press("f4")
		w.step("recover", func(s *story.Story) { s.Backend.Fail() })
	case n < 6 && w.mirrored.App.Controls().Dialog() == nil && w.mirrored.View().Cursor == nil &&
		!w.mirrored.App.Controls().IsInEditor():
		w.press("ctrl+r") // in private text, the key has a meaning only in mirrored mode
	default:
		key := keys[w.rand.IntN(len(keys))]
		// Scrolling the preview chooses where typed text goes, but only if the
		// preview is visible. The two records would rightly differ.
		scrolls := w.plain.App.Controls().ShowsDocuments() && w.plain.App.Controls().Dialog() == nil &&
			(key == "space" || key == "down")
		isFromRemote := (key == "f5" || key == "pgup") && w.mirrored.View().Cursor != nil // hidden typing ignores it
		// Below a slide, the arrows never lead to another section.
		isOnList := w.mirrored.App.Controls().Dialog() == nil && w.mirrored.View().Cursor == nil
		changesSection := isOnList && (key == "left" || key == "right")
		if !scrolls && !isFromRemote && !changesSection {
			w.press(key)
		}
	}
}

// tryCommand runs a command, answers its dialogs and takes random steps. The number
// variant selects the language, and whether the audience may read the editors.
func (w *twinSession) tryCommand(command string, variant int) {
	w.mirrored.T.Helper()
	if variant%4 < 2 {
		w.showWriting()
	}
	w.runCommand(command)
	w.answerDialog()
	if variant%2 == 0 {
		w.press("esc", "ctrl+l")
	}
	for range fixture.Times(3, 30) {
		// Keys that turn the audience's pages, or reveal winners, have another meaning without a projector.
		choice, _ := w.mirrored.App.Controls().RoomState()
		if picture, _ := w.mirrored.App.RoomPicture(); picture.IsText() || choice.WinnersRead != 0 {
			break
		}
		w.randomStep()
	}
}

// Every command is run in mirrored mode and answered with markers, and random
// keys follow, in either language, with her writing hidden or shown.
// See twinSession for what is checked after each.
func TestMirroredMode_KeepsItsPromises(t *testing.T) {
	t.Parallel()
	t.Run("block letters", func(t *testing.T) { checkMirroredPromises(t, storytest.NoImages) })
	t.Run("real type", func(t *testing.T) {
		fixture.OutsideSample(t)
		checkMirroredPromises(t, storytest.SixelImages)
	})
}

func checkMirroredPromises(t *testing.T, images tea.ImageSupportMsg) {
	t.Parallel()
	states := map[string][]meeting.Body{
		"planned":  story.Created(5),
		"running":  story.SpeakersQueued(),
		"listed":   story.WithScores(story.Nominated(5, 5, 3)),
		"counting": story.Counting(5, 5, 3, "aa-", "a-a"),
		"tied":     story.Counting(5, 5, 3, "aa-", "a-a", "aa-", "a-a", "a--"),
		"ended":    append(story.Begun(5, 5), meeting.Closed{}),
	}
	private, done := map[string]int{}, map[string]bool{}
	var cases, finished int
	for at, name := range slices.Sorted(maps.Keys(states)) {
		for i, command := range commandsToTry(story.OpenMirrored(t, states[name])) {
			if done[command] && !*story.Long {
				continue
			}
			done[command] = true
			if !seeded.InSample(len(done)) {
				continue
			}
			cases++
			t.Run(name+"/"+command, func(t *testing.T) {
				w := newTwinSession(t, rand.New(rand.NewPCG(uint64(at), uint64(i))), states[name], images)
				w.tryCommand(command, i)
				for key, n := range w.savedPrivately {
					private[key] += n
				}
				finished++
			})
		}
	}

	t.Run("speaking", func(t *testing.T) { // only now does the command write the note of a speech
		speaking := append(story.SpeakersQueued(), meeting.SpeechBegun{Speech: "s1"})
		w := newTwinSession(t, rand.New(rand.NewPCG(0, 0)), speaking, images)
		w.press(story.Show(ui.SpeakersScreen))
		w.runCommand(text.ItemNote.Label[lang.Vietnamese])
		w.answerDialog()
		private["note"] += w.savedPrivately["note"]
		w.assert(private["note"] > 0, "the speech has no note")
	})

	if finished < cases || !seeded.Exhaustive() {
		return // only the whole sweep reaches every private field
	}
	t.Logf("markers in private fields: %v", private)
	for _, key := range []string{"note", "reason", "phone", "text", "lines"} {
		if private[key] == 0 {
			t.Errorf("no marker was saved as a %s", key)
		}
	}
}

// imagesShowPicture reports whether the view's images are those that r, a renderer
// which knows nothing else of the program, draws for the audience's picture. The
// slide may be drawn for the given number of rows, or for more and then be cut.
func imagesShowPicture(s *story.Story, r *render.Renderer, rows int) bool {
	p, _ := s.App.RoomPicture()
	same := func(a, b tea.Image) bool { return a.Key == b.Key && a.X == b.X && a.Y == b.Y }
	return slices.ContainsFunc([]int{s.App.Controls().SlideHeight(), rows}, func(height int) bool {
		f := widget.Frame{W: s.App.W, H: height, Theme: s.App.Theme}
		return slices.EqualFunc(s.View().Images, r.DrawAbove(f, p, 0, rows).Images, same)
	})
}
