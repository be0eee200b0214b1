package text

import "thuky/meeting/lang"

// Texts about the letterheads and signatures of documents.
var (
	MinutesNumber     = lang.Text{"Số biên bản", "Number of the minutes"}
	MinutesNumberHint = lang.Text{"Để trống: chừa chỗ ghi tay.", "Left empty: room to write it in by hand."}
	ProposalNo        = lang.Text{"Số Tờ trình", "Number of the proposal"}
	ProposalDate      = lang.Text{"Ngày Tờ trình", "Date of the proposal"}
	ProposalDateHint  = lang.Text{
		"Như %s; để trống thì ghi tay khi ký.", "Such as %s; empty, it is written in by hand.",
	}
	ProposalSubject = lang.Text{"Trích yếu Tờ trình", "Subject of the proposal"}
	ProposalHint    = lang.Text{
		"Để trống: “Về việc đề nghị tặng …” theo kết quả.", "Left empty, it names what was decided.",
	}
	Addressee     = lang.Text{"Tờ trình kính gửi", "The proposal is for"}
	AddresseeHint = lang.Text{
		"Như Hội đồng Thi đua - Khen thưởng Ngành Tư pháp.", "The body that is to decide on it.",
	}
	SignsBy     = lang.Text{"Quyền hạn ký", "Signs on behalf of"}
	SignsByHint = lang.Text{
		"TM., KT., TL., TUQ. hoặc Q.; có thể ghi cả chức danh sau đó.",
		"Written above the office of who signs, such as For the Board.",
	}
	Signatory     = lang.Text{"Chức vụ người ký", "Office of who signs"}
	SignatoryHint = lang.Text{
		"Tờ trình, Danh sách đề nghị. Để trống: %s.", "Of the proposal and its list. Left empty: %s.",
	}
	Signer     = lang.Text{"Họ tên người ký", "Name of who signs"}
	SignerHint = lang.Text{
		"Để trống: chừa chỗ ghi tay, trừ khi đã biết người đứng đầu năm nay.",
		"Left empty: written by hand, unless it is known who leads this year.",
	}
	NoticeNo       = lang.Text{"Số thông báo", "Number of the notice"}
	NoticeDate     = lang.Text{"Ngày thông báo", "Date of the notice"}
	NoticeDateHint = lang.Text{"Như %s; để trống: ngày họp.", "Such as %s; left empty: the day of the meeting."}
	Initials       = lang.Text{"Tên cơ quan viết tắt", "Initials of the office"}
	InitialsHint   = lang.Text{
		"Như SNV, cho ký hiệu TB-SNV và BB-SNV.", "Such as SNV, for the references TB-SNV and BB-SNV.",
	}
	NoticeSignerHint = lang.Text{
		"Để trống cả ba dòng người ký: người chủ trì ký.", "All three lines on who signs left empty: who chaired.",
	}
	LetterheadAmend = lang.Text{
		"đính chính phần đầu, nơi nhận, người ký của văn bản", "correct the heads, copies and signatures of the papers",
	}
	PhrasesAmend = lang.Text{"đính chính câu chữ của văn bản", "correct the wording of the papers"}
)
