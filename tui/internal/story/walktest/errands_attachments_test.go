package walktest_test

import (
	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// attachmentErrands returns the errands that attach, manage and show files.
func attachmentErrands() []scenario {
	report := meeting.Owner{Item: story.ItemID(2)}
	planned := story.Created(3)
	attached := extended(planned, story.Attached("a1", report, story.SlidesFile),
		story.Attached("a2", meeting.Owner{Unit: story.MemberID(1)}, story.ScanFile))
	confidential := extended(attached, meeting.ConfidentialitySet{Item: report.Item, Confidential: true})

	list, enter := giving(text.AttachmentsName), pressing("enter")
	opening := func(path string) action { return inTurn(list, pasting(path), enter) }
	slides := inTurn(list, pressing("trình chiếu", "enter"))
	return []scenario{
		errand("attach.ownerPicker", planned, opening(story.SlidesFile)),
		errand("attach.askAboutFile", planned, opening(story.SlidesFile), enter),
		errand("attach.report", planned, opening(story.DamagedFile), enter, enter),
		errand("attach.askAboutFolder", planned, opening(story.ReportsFolder+":"+story.MemberNames[0])),
		errand("attach.attachmentPicker", attached, list),
		errand("attach.attachmentPicker", attached, list, pressing("down", "enter")),
		errand("attach.attachmentPicker", attached, slides),
		errand("attach.renameForm", attached, slides, choosing(text.AttachmentRename)),
		errand("attach.askForNewOwner", confidential, slides, choosing(text.AttachmentReown),
			pressing("thảo luận", "enter")),
		errand("projector.offerToOpen", attached, slides, choosing(text.AttachmentShow)),
	}
}
