package roomview

import (
	"slices"
	"sort"
	"strings"

	"thuky/meeting"
)

// PortraitSteps is the number of overlapping parts in which a portrait page is shown, each at full width.
const PortraitSteps = 3

// A PagePart is what one slide shows of an attachment. The zero value shows none.
type PagePart struct {
	Attachment meeting.Attachment
	Page       int // from 0
	Step       int // from 0 to PortraitSteps-1 on a portrait page, and otherwise 0
}

// IsZero reports whether p shows no attachment.
func (p PagePart) IsZero() bool { return p.Attachment.ID == "" }

// FileScene returns the scene that shows the pages of an attachment.
func FileScene(attachment meeting.ID) Scene { return Scene{File, attachment} }

// ShowableAttachments returns the attachments of m that are public, and have pages.
func ShowableAttachments(m *meeting.Meeting) []meeting.Attachment {
	if len(m.Attachments) == 0 {
		return nil
	}
	m = m.Public()
	return slices.DeleteFunc(slices.Clone(m.Attachments), func(a meeting.Attachment) bool { return !canShow(m, a) })
}

func canShow(m *meeting.Meeting, a meeting.Attachment) bool {
	return a.File.Pages > 0 && m.HasOwner(a.Owner)
}

// slidesBefore returns the number of slides that show the pages of f before the one with the given index.
func slidesBefore(f meeting.File, page int) int {
	return page + (PortraitSteps-1)*strings.Count(f.Portrait[:min(page, len(f.Portrait))], "1")
}

// partAt returns what the slide with the given index shows of a. It returns zero after the last slide.
func partAt(a meeting.Attachment, slide int) PagePart {
	page := sort.Search(a.File.Pages, func(page int) bool { return slidesBefore(a.File, page+1) > slide })
	if page == a.File.Pages {
		return PagePart{}
	}
	return PagePart{a, page, slide - slidesBefore(a.File, page)}
}

// filePicture returns the slide with the chosen part of an attachment. A display without images shows its title.
func (n pictureBuilder) filePicture(s Scene) Picture {
	a, _ := n.M.Attachment(s.ID) // sceneExists has checked it
	slides := slidesBefore(a.File, a.File.Pages)
	number := n.chosenPage(s, slides, false)
	return Picture{
		State: TextState, Sentence: a.Title, Page: pageNumber(number, slides),
		Part: partAt(a, number-1), NextPart: partAt(a, number),
	}
}

// PartsToDraw returns a Picture with only the Part and NextPart of the slide that c chooses. It is much
// quicker than [Describe].
func PartsToDraw(m *meeting.Meeting, c Choice) Picture {
	m = m.Public()
	if c.Scene.Kind == File && c.VisibleScene(m) == c.Scene {
		return pictureBuilder{M: m, Choice: c}.filePicture(c.Scene)
	}
	return Picture{NextPart: firstPartDue(m)}
}

// firstPartDue returns the start of the attachment that the secretary will probably show next, so that the
// displays can draw it in advance. It is zero if the public view m has none to show.
func firstPartDue(m *meeting.Meeting) PagePart {
	showable := ShowableAttachments(m)
	if len(showable) == 0 {
		return PagePart{}
	}

	running := m.RunningItem()
	for _, it := range m.Items {
		at := slices.IndexFunc(showable, func(a meeting.Attachment) bool { return a.Item == it.ID })
		if at < 0 {
			continue
		}
		if slices.Contains(m.ItemWithSubItems(it), running) || m.EarliestStartOfItemOrSubItems(it).IsZero() {
			return PagePart{Attachment: showable[at]}
		}
	}
	return PagePart{Attachment: showable[0]}
}

// outlasts reports whether c shows an attachment that the automatic scene auto must not replace. A speaker may
// be presenting it, so it stays through speeches, and through the sub-items of its own item.
func (c Choice) outlasts(m *meeting.Meeting, auto Scene) bool {
	if c.Scene.Kind != File || (auto.Kind != Speaker && auto != itemScene(m)) {
		return false
	}

	a, _ := m.Attachment(c.Scene.ID) // sceneExists has checked it
	isOwn := func(item meeting.ID) bool {
		return a.Item != "" && slices.Contains(m.ItemWithSubItems(m.Item(a.Item)), m.Item(item))
	}
	return m.RunningItem() != nil && !slices.ContainsFunc(m.InForce(), func(s meeting.Step) bool {
		begun, isBeginning := s.Body.(meeting.ItemBegun)
		return isBeginning && s.Event.Seq > c.ChosenAfter && !isOwn(begun.Item)
	})
}

// PrintedPage returns the page number that the audience reads. It counts the pages of an attachment,
// whereas [Picture.Page] counts its slides.
func (p Picture) PrintedPage() PageNumber {
	if p.Part.IsZero() {
		return p.Page
	}
	return pageNumber(p.Part.Page+1, p.Part.Attachment.File.Pages)
}
