package projector_test

import (
	"context"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"slices"
	"strings"
	"sync"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// atSlides returns a meeting whose report, which has slides, has just begun.
func atSlides() []meeting.Body {
	return append(story.Begun(3, 3), story.Attached("a1", meeting.Owner{Item: story.ItemID(2)}, story.SlidesFile),
		meeting.ItemBegun{Item: story.ItemID(2)})
}

// A pagePress draws each page in a red of its own, and notes which were asked for.
type pagePress struct {
	mu    sync.Mutex
	asked []int
	err   error
}

func (p *pagePress) install(o *tui.Options) {
	o.Slides.Pages = func(_ context.Context, a meeting.Attachment, page int) (*image.RGBA, error) {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.asked = append(p.asked, page)

		picture := image.NewRGBA(image.Rect(0, 0, 160, 90))
		if a.File.IsPortrait(page) {
			picture = image.NewRGBA(image.Rect(0, 0, 160, 226))
		}
		draw.Draw(picture, picture.Rect, image.NewUniform(colourOfPage(page)), image.Point{}, draw.Src)
		return picture, p.err
	}
}

func colourOfPage(page int) color.RGBA { return color.RGBA{uint8(201 + page), 1, 2, 0xff} }

// openWithImages opens a meeting on a mirrored terminal that shows images.
func openWithImages(t *testing.T, bodies []meeting.Body, press *pagePress) *story.Story {
	s := story.OpenMirrored(t, bodies, press.install)
	s.Send(tea.ColorProfileMsg{Profile: colorprofile.TrueColor},
		tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 5, CellHeight: 12})
	return s
}

// pageOnTerminal returns the index of the page whose colour the terminal shows, or -1 if there is none.
func pageOnTerminal(s *story.Story) int {
	s.Screen() // wait for pending commands
	for _, tile := range s.View().Images {
		middle := tile.Image.Bounds().Min.Add(tile.Image.Bounds().Size().Div(2))
		for page := range 3 {
			if tile.Image.At(middle.X, middle.Y) == colourOfPage(page) {
				return page
			}
		}
	}
	return -1
}

func shownPart(s *story.Story) string {
	p, _ := s.App.RoomPicture()
	if p.Part.IsZero() {
		return "none"
	}
	return fmt.Sprint(p.Part.Page, ".", p.Part.Step)
}

func TestAttachment_ClickerTurnsPagesWhileSheTypes(t *testing.T) {
	press := &pagePress{}
	s := openWithImages(t, atSlides(), press)
	s.WantText(text.ShowAttachment, "trình chiếu")
	s.Press("f4")
	s.Assert(pageOnTerminal(s) == 0 && slices.Contains(press.asked, 1), "the pages %v were drawn", press.asked)

	var parts []string
	s.Press("right", "left")
	for _, words := range []string{"Chủ ", "trì ", "trình ", "bày ", "xong"} {
		s.Type(words)
		parts = append(parts, fmt.Sprint(shownPart(s), "=", pageOnTerminal(s)))
		s.Press("pgdown")
	}
	s.Press("enter")
	s.Assert(strings.Join(parts, " ") == "0.0=0 1.0=1 2.0=2 2.1=2 2.2=2", "the room saw %q", parts)
	s.Assert(shownPart(s) == "none" && pageOnTerminal(s) < 0, "the attachment outlasts its last page")
	s.Press("f9", "esc").WantMinutes("Chủ trì trình bày xong")
}

func TestAttachment_NextPageNeedsNoDrawing(t *testing.T) {
	s := openWithImages(t, atSlides(), &pagePress{}).Press("f4")
	s.Screen()
	s.HoldCommands()
	s.Press("pgdown")
	s.Assert(pageOnTerminal(s) == 1, "the page that was drawn in advance is not shown")
	s.ReleaseCommands()
}

func TestAttachment_FailedPageLeavesTitle(t *testing.T) {
	failure := lang.Errorf(errors.ErrUnsupported, lang.Same("Trang quá nặng."))
	s := openWithImages(t, atSlides(), &pagePress{err: failure})
	s.WantNot("quá nặng") // the room has not asked for it yet
	s.Press("f4").Want("quá nặng")
	s.WantRoom(roomview.TextState, "trình chiếu")
	s.Assert(pageOnTerminal(s) < 0, "a page is shown")
}

func TestAttachment_PlainTerminalShowsTitleAndOffersToOpen(t *testing.T) {
	s := story.OpenMirrored(t, atSlides()).Press("f4")
	s.WantRoom(roomview.TextState, "trình chiếu")
	s.Press("ctrl+y")
	s.Assert(slices.Equal(s.Backend.Opened, []string{"trình chiếu"}), "it opened %q", s.Backend.Opened)
}

func TestAttachment_F4MovesOnFromOfferToOpen(t *testing.T) {
	for _, answer := range []string{"ctrl+y", "esc", "f4"} {
		s := story.OpenMirrored(t, atSlides())
		show := s.App.Controls().NextStep()
		s.Press("f4")
		s.Press(answer)
		s.Assert(s.App.Controls().NextStep() != show, "after %s, F4 would show the file again", answer)
		s.Assert((s.Backend.Opened != nil) == (answer == "ctrl+y"), "after %s, it opened %q", answer, s.Backend.Opened)
	}
}

func TestAttachment_OutlastsSpeechButNotItem(t *testing.T) {
	m := story.Open(t, atSlides()).M()
	choice := roomview.PinScene(m, roomview.FileScene("a1"))
	for _, step := range []struct {
		body    meeting.Body
		isShown bool
	}{
		{meeting.SpeechQueued{ID: "s1", Speaker: "Lê Thị Mẫu"}, true},
		{meeting.SpeechBegun{Speech: "s1"}, true},
		{meeting.SpeechEnded{Speech: "s1"}, true},
		{meeting.ItemBegun{Item: story.ItemID(3)}, false},
	} {
		e, err := m.Decide(step.body, m.Head().At, m.Head().At, meeting.SecretarySeat)
		if err := errors.Join(err, m.Apply(e)); err != nil || (choice.VisibleScene(m) == choice.Scene) != step.isShown {
			t.Errorf("after %s, the room sees %v: %v", step.body.Kind(), choice.VisibleScene(m), err)
		}
	}
}

func TestAttachment_ConfidentialOneNeverReachesRoom(t *testing.T) {
	press, secret := &pagePress{}, meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true}
	s := openWithImages(t, append(atSlides(), secret), press)
	s.WantNot("trình chiếu")
	s.Choose(text.RoomShow).Press("tệp đính kèm").WantNot("trình chiếu")

	forced := roomview.PinScene(s.M(), roomview.FileScene("a1"))
	p := roomview.Describe(lang.Vietnamese, roomview.State{M: s.M(), Choice: forced})
	s.Assert(!strings.Contains(fmt.Sprintf("%+v", p), "trình chiếu") && press.asked == nil, "the room has %+v", p)
}

func TestMeetingWithoutAttachments_DrawsNoPage(t *testing.T) {
	press := &pagePress{}
	s := openWithImages(t, story.Begun(3, 3), press).Press("f4", "pgdown")
	s.Assert(pageOnTerminal(s) < 0 && press.asked == nil, "the pages %v were drawn", press.asked)
}
