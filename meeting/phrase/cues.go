package phrase

import "thuky/meeting/lang"

// cuePhrases are the words with which the chair introduces an agenda item or
// another step.
var cuePhrases = []Phrase{
	{
		Key: "chair.roll-call",
		Text: lang.Text{
			"Kính mời các đại biểu ổn định chỗ ngồi. Mời thư ký điểm danh.",
			"Please take your seats. The Secretary will take attendance.",
		},
	},
	{
		Key: "chair.opening",
		Text: lang.Text{
			"Có mặt {có mặt}/{tổng số}, đủ điều kiện tiến hành. Thay mặt {cụm}, tôi trân trọng chào mừng các đại biểu về dự Hội nghị.",
			"{present} of {total} are present: we have a quorum. On behalf of {body} I welcome you all.",
		},
	},
	{
		Key: "chair.motion",
		Text: lang.Text{
			"Đề nghị Hội nghị {nội dung}. Ai nhất trí xin giơ tay.", "The motion is: {text}. All in favour?",
		},
	},
	{
		Key: "chair.minutes",
		Text: lang.Text{
			"Biên bản lần họp trước đã gửi các đại biểu. Ai cần bổ sung?",
			"You have the minutes of the last meeting. Are there any corrections?",
		},
	},
	{
		Key: "chair.follow-ups",
		Text: lang.Text{
			"Đề nghị báo cáo những việc đã giao lần trước.", "Please report on the actions from the last meeting.",
		},
	},
	{
		Key:  "chair.report",
		Text: lang.Text{"Tiếp theo: {nội dung}. Kính mời {người}.", "The next item is: {text}. Over to {person}."},
	},
	{Key: "chair.discussion", Text: lang.Text{"Kính mời các đại biểu phát biểu.", "The floor is open."}},
	{
		Key: "chair.scores",
		Text: lang.Text{
			"Đề nghị Hội nghị cho ý kiến về bảng điểm, rồi biểu quyết.",
			"You have the scores before you. Are there any comments before we vote?",
		},
	},
	{
		Key: "chair.nomination",
		Text: lang.Text{
			"Đề nghị đề cử. Ai muốn rút tên xin cho biết trước khi chốt danh sách.",
			"Nominations are open. If you wish to withdraw, please say so before they close.",
		},
	},
	{
		Key: "chair.tellers",
		Text: lang.Text{
			"Tổ kiểm phiếu dự kiến gồm {danh sách}. Ai nhất trí xin giơ tay.",
			"The proposed tellers are {list}. All in favour?",
		},
	},
	{
		Key: "chair.balloting",
		Text: lang.Text{
			"Mời Tổ kiểm phiếu phổ biến thể lệ và phát phiếu.",
			"The tellers will explain the rules and hand out the ballot papers.",
		},
	},
	{
		Key: "chair.heads",
		Text: lang.Text{
			"Kính mời {người} công bố người đứng đầu năm sau.",
			"I call on {person} to announce who is to preside next year.",
		},
	},
	{
		Key: "chair.pledging",
		Text: lang.Text{
			"Kính mời các đơn vị lên ký giao ước.", "Will the members please come forward to sign the pledge.",
		},
	},
	{
		Key:  "chair.directing",
		Text: lang.Text{"Trân trọng kính mời {người} phát biểu chỉ đạo.", "I call on {person} to address the meeting."},
	},
	{
		Key: "chair.closing",
		Text: lang.Text{
			"Cảm ơn các đại biểu. Tôi tuyên bố bế mạc Hội nghị.", "Thank you all. I declare the meeting closed.",
		},
	},
	{
		Key: "chair.speaker",
		Text: lang.Text{
			"Kính mời {người} phát biểu. Xin mời {tên} chuẩn bị.", "{person} has the floor. {names} will be next.",
		},
	},
	{
		Key: "chair.result",
		Text: lang.Text{
			"Mời Tổ kiểm phiếu công bố kết quả: {nội dung}.", "The tellers will now give the result: {text}.",
		},
	},
	{Key: "chair.other", Text: lang.Text{"Chuyển sang nội dung: {nội dung}.", "The next item is: {text}."}},
}
