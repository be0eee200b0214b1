package text

import "thuky/meeting/lang"

// Texts for showing the minutes to the audience as pages.
var (
	ShowText         = lang.Text{"đưa báo cáo, nội dung lên máy chiếu", "show a report or an item as slides"}
	ShowTextWhich    = lang.Text{"Chiếu nội dung nào?", "Which text should the room see?"}
	ShowTextOption   = lang.Text{"Nội dung biên bản…", "Show text from the minutes…"}
	ShowPassage      = lang.Text{"Chiếu đoạn này", "Show this passage to the room"}
	ShowSection      = lang.Text{"Chiếu cả mục này", "Show this whole item to the room"}
	ShowAnnex        = lang.Text{"Phụ lục %d", "Annex %d"}
	ShowDirections   = lang.Text{"đưa ý kiến chỉ đạo lên máy chiếu", "show the actions as slides"}
	ShowTextKeys     = lang.Text{"PgDn sang trang, PgUp lùi.", "PgDn turns the page; PgUp goes back."}
	ShowTextNone     = lang.Text{"Chưa có nội dung công khai để chiếu.", "There is no public text to show."}
	RoomDraftMinutes = lang.Text{"Dự thảo biên bản", "Draft minutes"}
	SceneText        = lang.Text{"nội dung biên bản", "text from the minutes"}
	SceneReading     = lang.Text{"dự thảo biên bản", "the draft minutes"}
)

// Headings that say what a slide with names shows, and lines below its main content.
var (
	RoomCandidatesFor  = lang.Text{"Đề cử: %s", "Candidates: %s"}
	RoomBallotFor      = lang.Text{"Bỏ phiếu: %s", "Ballot: %s"}
	RoomCountFor       = lang.Text{"Kiểm phiếu: %s", "Count: %s"}
	RoomRule           = lang.Text{"Điều kiện: %s", "Rule: %s"}
	RoomDecisionNumber = lang.Text{"Quyết định số %s", "Decision No. %s"}
)
