package typing_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestResolution_IsSecretarysOwnText(t *testing.T) {
	t.Parallel()
	const own = "NGHỊ QUYẾT\nĐại hội Chi bộ Mây\nĐại hội quyết nghị:\n1. Kết nạp 03 đảng viên.\n2. Giao Chi ủy làm./."
	for _, isPasted := range seeded.Sample([]bool{true, false}) {
		s := newEditingCase(t, vietnameseCase)
		info := s.M().Info
		info.Settings.Called = "đại hội"
		s.record(append(carriedMotion("n", "Thông qua Nghị quyết Đại hội"), s.M().ChangeInfo(info),
			meeting.Closed{Draft: true})...)
		isToSign := func() bool { return slices.Contains(paper.SetToSign.Documents(s.M()), "resolution") }
		s.Assert(!isToSign(), "a composed resolution is to be signed")

		s.Backend.Reports = map[string]string{"nq.txt": own}
		s.Press("esc", "f7", "nghi quyet", "enter")
		if isPasted {
			s.Paste(own)
		} else {
			s.Press("nq.txt", "enter")
		}
		d := paper.KindNamed("resolution").Build(s.M())[0]
		s.Assert(isToSign() && !d.Draft && len(d.Signatures) > 0 && len(d.Body) == 3, "the resolution is %+v", d)
		storytest.WantInDocument(t, d, "NGHỊ QUYẾT", "Đại hội Chi bộ Mây", "Giao Chi ủy làm./.")

		s.Resize(100, 40)
		s.Press("esc", "f7", "nghi quyet", "enter").Want("Kết nạp 03 đảng viên", "Theo hồ sơ:")
	}
}

func TestComposedResolution_NeverSaysThatItWasAdopted(t *testing.T) {
	t.Parallel()
	forEditingCases(t, 8, func(c editingCase) {
		info := c.M().Info
		info.Settings.Called = "đại hội"
		before := c.with(c.M().ChangeInfo(info), meeting.ItemBegun{Item: story.ItemID(5)})
		after := before.AsOf(before.Head().Seq)
		storytest.TryToRecord(after, carriedMotion("n", "Thông qua Nghị quyết Đại hội")...)

		was, now := fmt.Sprint(paper.KindNamed("resolution").Build(before.Public())),
			fmt.Sprint(paper.KindNamed("resolution").Build(after.Public()))
		c.Assert(after.Matter("n") == meeting.OwnResolution && was == now, "the vote changed\n%s\nto\n%s", was, now)
	})
}
