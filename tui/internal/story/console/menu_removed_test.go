package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// successors maps the label of a removed command to the command that does its job.
type successors = map[lang.Text]*text.Command

func TestMenu_FindsSuccessorOfRemovedLabel(t *testing.T) {
	decided := append(story.Begun(5, 5), meeting.DecisionMade{ID: "d", Text: "Abc"})
	signed := append(story.Begun(5, 5), meeting.Closed{Draft: true}, meeting.MinutesSigned{})

	checkSearches(t, story.Created(5), successors{
		{"thêm dòng biểu quyết vào mục", "plan a motion under the item"}: text.BusinessAdd,
		{"ghi các nội dung bầu của mục", "list the item's elections"}:    text.BusinessAdd,
		{"ghi sẵn nội dung biểu quyết", "add a motion for later"}:        text.BusinessAdd,
		{"lấy chương trình từ tệp", "import an agenda from a file"}:      text.OpenFileName,
		{"ghi nốt nội dung bầu", "complete the election"}:                text.ElectionEdit,
	})
	checkSearches(t, story.Created(5), successors{
		{
			"Lập hội nghị từ tệp danh sách đơn vị (Excel, ODS, Word, CSV)",
			"New meeting from a list of members (Excel, ODS, Word, CSV)",
		}: text.OpenFileName,
		{"mở bản ghi chép có sẵn", "open notes written elsewhere"}:                     text.OpenFileName,
		{"nhận bàn giao từ thư ký khác", "take over a meeting from another secretary"}: text.OpenFileName,
		{"bàn giao cả sổ biên bản", "hand over the whole minute book"}:                 text.HandOverName,
	}, story.StartAtHome)
	checkSearches(t, decided, successors{
		{"sửa biên bản", "edit the minutes"}:                      text.ItemNote,
		{"ghi nội dung", "note what is said"}:                     text.ItemNote,
		{"bỏ mục khỏi biên bản", "leave item out"}:                text.RowRemove,
		{"xem góp ý từ tệp Word", "review corrections from Word"}: text.OpenFileName,
		{"xóa tên ghi nhầm", "remove a name listed by mistake"}:   text.RowRemove,
		{"làm bước này", "do this step"}:                          text.HomeOpen,
		{"bỏ qua", "skip"}:                                        text.SkipOrPostpone,
		{"giao việc ở mục này", "add an action here"}:             text.ActionAdd,
		{"sửa người làm, thời hạn", "change owner or due date"}:   text.ActionAssign,
		{"bỏ quyết định", "strike out decision"}:                  text.RowRemove,
	})
	checkSearches(t, story.Counting(5, 5, 3, "aa-"), successors{
		{"hủy lần bỏ phiếu này", "abandon this vote"}: text.VoteStop,
	})
	checkSearches(t, story.Nominated(5, 5, 3), successors{
		{"không nhận", "decline"}: text.NomineeWithdraw,
	})
	checkSearches(t, signed, successors{
		{
			"đính chính phần đầu, nơi nhận, người ký của văn bản",
			"correct the letterhead, recipients and signatures",
		}: text.InfoName,
	})
}

func TestMenu_FindsSuccessorOfRemovedLabelInCount(t *testing.T) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen).Press("esc")
		checkSearchesIn(s, l, successors{
			{"xem", "show"}: text.HomeOpen,
			{"về phiếu đang nhập", "back to the current ballot paper"}: text.BackToEntry,
		})

		s = story.OpenIn(t, l, story.Counting(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
		checkSearchesIn(s.Choose(text.TotalsChoose).Press("esc"), l, successors{
			{"nhập số tổng theo thẻ", "enter the poll's totals"}: text.TotalsEnter,
		})
	}
}
