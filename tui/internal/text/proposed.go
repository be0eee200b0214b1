package text

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// These texts show who is proposed to submit and sign a document.
var (
	Submitter     = lang.Text{"Cơ quan trình", "Submitted by"}
	SubmitterHint = lang.Text{
		"Để trống: Hội đồng tự trình.", "If you leave it empty, the council submits the proposal.",
	}

	ProposedSignerHint    = lang.Text{"Để trống: %s.", "Default: %s."}
	ProposedAuthorityHint = lang.Text{
		"Để trống: %s. Gõ - để bỏ dòng này.", "Default: %s. Type - to leave the line out.",
	}
)

// GroupRoleLabel labels the role of the group of attendees on a line of the form.
var GroupRoleLabel = lang.Text{"Nhóm ở dòng %d", "Group on line %d"}

// GroupRoles holds the label for each role of a group of attendees.
var GroupRoles = map[meeting.GroupRole]lang.Text{
	meeting.OwnGroup:     {"chỉ gồm người được xếp vào nhóm", "only the people you put in it"},
	meeting.GuestsGroup:  {"gồm cả khách chưa xếp nhóm", "also the guests who are in no group"},
	meeting.ExcusedGroup: {"là người vắng có lý do", "those who sent apologies"},
	meeting.AbsentGroup:  {"là người vắng không lý do", "those absent without an apology"},
	meeting.AwayGroup:    {"là mọi người vắng", "everybody who is absent"},
}
