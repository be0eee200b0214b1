package console_test

import (
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestMenu_FindsLetterheadBeforeSigning(t *testing.T) {
	for _, c := range []struct {
		language lang.Lang
		typed    string
	}{
		{lang.English, "signatures"},
		{lang.English, "letterhead"},
		{lang.Vietnamese, "nguoi ky"},
		{lang.Vietnamese, "phan dau"},
	} {
		t.Run(c.typed, func(t *testing.T) {
			s := story.OpenIn(t, c.language, story.Begun(5, 5))
			s.Find(c.typed)
			s.Press("up").Want(text.NewAgency.In(c.language), text.NewReceivers.In(c.language))
		})
	}
}

func TestMenu_FindsWaysOfTakingPart(t *testing.T) {
	for typed, want := range map[lang.Text]lang.Text{
		{"điện thoại", "telephone"}:           text.EveryMember,
		{"dự bị", "associate"}:                text.EveryMember,
		{"khách báo vắng", "non-member"}:      text.ChannelLabel,
		{"nhân viên", "staff"}:                text.ChannelLabel,
		{"nhân dân", "public"}:                text.GroupsLabel,
		{"đếm số người", "head count"}:        text.CountPresentLabel,
		{"danh sách ký tên", "sign-in sheet"}: text.CountPresentLabel,
	} {
		for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
			s := story.OpenIn(t, l, story.Begun(5, 5))
			s.Find(typed[l])
			s.Want(want[l])
		}
	}
}

func TestMenu_FindsFileFormats(t *testing.T) {
	for _, format := range []string{"markdown", "word", "pdf"} {
		s := story.Open(t, story.Begun(5, 5)).Press("f2", format)
		s.Want(name.Capitalise(text.ExportName.Label[lang.Vietnamese]))
		s.Press("esc", "f7", format).WantText(text.SetSingle)
	}
}

func TestMenu_ListsProjectorBeforeBrowser(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("chieu")
	s.WantStrip()
}

func TestTownHint_LeadsToPlaceDateLine(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("thể thức")
	s.WantText(text.PlaceDateLine)
}

func TestMenu_FindsCommandByNameInOtherLanguage(t *testing.T) {
	for typed, want := range map[string]lang.Text{"who signs": text.HouseStyleKept, "house style": text.PlaceDateLine} {
		s := story.Open(t, story.Begun(5, 5))
		s.Find(typed)
		s.WantText(want)
	}
	s := story.OpenIn(t, lang.English, story.Committee(5))
	s.Find("ai ky tung van ban")
	s.Want(text.HouseStyleKept[lang.English])
}
