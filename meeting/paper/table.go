package paper

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/notices"
	"thuky/meeting/paper/polling"
)

// table returns a row for every type of document. Those that are signed at the
// end of the meeting come first, and those that must be asked for come last.
//
// To add a type, write its builder and add a row.
func table() []row {
	return []row{
		{
			name: "minutes", title: lang.Text{"Biên bản Hội nghị", "Minutes"},
			file:  fileNames{"bien-ban-hoi-nghi", "minutes"},
			build: buildMinutes, printsMinutes: true,
			reports: anyResult,
			signers: minutesSigners,
			sets:    []membership{{set: SetToSign, rank: 10, when: always}, {set: SetToSend, rank: 20, when: isSigned}},
		},
		{
			name: "resolution", title: lang.Text{"Nghị quyết đại hội", "Resolution of the congress"},
			file:  fileNames{"nghi-quyet-dai-hoi", "resolution"},
			build: minutes.Resolution, lack: NoCongress,
			reports: affectsResolution,
			signers: officersSign,
			sets: []membership{
				{set: SetToSign, rank: 20, when: hasResolutionToSign},
				{set: SetToSend, rank: 30, when: hasResolutionToSign},
			},
		},
		{
			name: "delegates", title: lang.Text{"Danh sách đại biểu", "List of delegates"},
			file:  fileNames{"danh-sach-dai-bieu", "delegates"},
			build: minutes.Delegates, lack: NoCongress,
			signers: officersSign,
			sets:    []membership{{set: SetToSign, rank: 30}},
		},
		{
			name: "log", title: lang.Text{"Nhật ký nhập phiếu", "Record of ballot papers"},
			file:  fileNames{"nhat-ky-nhap-phieu", "ballot-record"},
			build: polling.Logs, lack: NoPile, neededIf: never,
			reports:  isBySecretBallot,
			signedAs: "count",
		},
		{
			name: "count", title: lang.Text{"Biên bản kiểm phiếu", "Tellers' report"},
			file:  fileNames{"bien-ban-kiem-phieu", "tellers-report"},
			build: polling.Counts, lack: NoBallot,
			reports: isBySecretBallot,
			signers: tellersSign,
			sets:    []membership{{set: SetToSign, rank: 60}},
		},
		{
			name: "ballot", title: lang.Text{"Phiếu bầu", "Ballot papers"},
			file:  fileNames{"phieu-binh-xet", "ballot-paper"},
			build: buildBallots, lack: NoElection, byHand: true,
			sets: []membership{{set: SetToPrepare, rank: 90}},
		},
		{
			name: "proposal", title: lang.Text{"Tờ trình", "Proposal"},
			file:  fileNames{"to-trinh-de-nghi-khen-thuong", "proposal"},
			build: awards.Proposal, lack: NoProposed,
			reports: isAward,
			signers: officersSign, signedFor: awards.Submitter,
			sets: []membership{{set: SetToSign, rank: 80}},
		},
		{
			name: "list", title: lang.Text{"Danh sách đề nghị khen thưởng", "Proposed awards"},
			file:  fileNames{"danh-sach-de-nghi-khen-thuong", "proposed-awards"},
			build: awards.AwardList, lack: NoProposed,
			reports:  isAward,
			signedAs: "proposal", signedFor: awards.Submitter,
			sets: []membership{{set: SetToSign, rank: 90}},
		},
		{
			name: "pledge", title: lang.Text{"Bản giao ước thi đua", "Pledge"},
			file:  fileNames{"ban-giao-uoc-thi-dua", "pledge"},
			build: awards.Pledge, lack: NoPledge,
			signers: officersSign,
			sets:    []membership{{set: SetToPrepare, rank: 115, when: plansPledge}, {set: SetToSign, rank: 70}},
		},
		{
			name: "follow-ups", title: lang.Text{"Danh mục theo dõi", "Action list"},
			file:  fileNames{"theo-doi-y-kien-chi-dao", "action-list"},
			build: minutes.FollowUps, lack: NoAction,
			reports: hasAction,
			signers: officersSign,
			sets:    []membership{{set: SetToSend, rank: 50}},
		},
		{
			name: "signin", title: lang.Text{"Danh sách điểm danh, ký tên", "Attendance sheet"},
			file:  fileNames{"danh-sach-diem-danh", "attendance-sheet"},
			build: notices.SignIn, lack: NoUnits, byHand: true, neededIf: hasEqualVotes,
			signers: officersSign,
			sets:    []membership{{set: SetToPrepare, rank: 40}},
		},
		{
			name: "registration", title: lang.Text{"Danh sách đăng ký dự họp", "Registration list"},
			file:  fileNames{"danh-sach-dang-ky-du-hop", "registration-list"},
			build: polling.RegistrationList, lack: NoWeights,
			signedAs: "signin",
			sets:     []membership{{set: SetToPrepare, rank: 50}, {set: SetToSign, rank: 40}},
		},
		{
			name: "cards", title: lang.Text{"Thẻ biểu quyết", "Voting cards"},
			file:  fileNames{"the-bieu-quyet", "voting-cards"},
			build: polling.VotingCards, lack: NoWeights, byHand: true,
			sets: []membership{{set: SetToPrepare, rank: 60}},
		},
		{
			name: "register", title: lang.Text{"Danh sách đăng ký thi đua", "Register of entries"},
			file:  fileNames{"danh-sach-dang-ky-thi-dua", "register"},
			build: awards.Register, lack: NoRegister,
			signers: officersSign,
			sets:    []membership{{set: SetToPrepare, rank: 70}},
		},
		{
			name: "scores", title: lang.Text{"Bảng điểm", "Table of scores"},
			file:  fileNames{"bang-diem", "scores"},
			build: awards.Scores, lack: NoScores,
			signers: officersSign,
			sets: []membership{
				{set: SetToPrepare, rank: 80, when: plansScoreTable},
				{set: SetToSign, rank: 50, when: minutes.NeedScoreTableAttached},
			},
		},
		{
			name: "programme", title: lang.Text{"Chương trình", "Agenda"},
			file:  fileNames{"chuong-trinh", "agenda"},
			build: notices.Programme, lack: NoItems, handedOut: true,
			sets: []membership{{set: SetToPrepare, rank: 20}},
		},
		{
			name: "runsheet", title: lang.Text{"Chương trình điều hành", "Running order"},
			file:  fileNames{"chuong-trinh-dieu-hanh", "running-order"},
			build: notices.RunSheet, lack: NoItems,
			sets: []membership{{set: SetToPrepare, rank: 120}},
		},
		{
			name: "tally", title: lang.Text{"Phiếu kiểm", "Tally sheet"},
			file:  fileNames{"phieu-kiem", "tally-sheet"},
			build: polling.TallySheets, lack: NoElection, byHand: true, neededIf: countsByHand,
			signedAs: "count",
			sets:     []membership{{set: SetToPrepare, rank: 100}},
		},
		{
			name: "blank-count", title: lang.Text{"Biên bản kiểm phiếu để trống", "Tellers' report to fill in"},
			file:  fileNames{"bien-ban-kiem-phieu-de-trong", "blank-tellers-report"},
			build: polling.BlankCounts, lack: NoElection, byHand: true, neededIf: countsByHand,
			signedAs: "count",
			sets:     []membership{{set: SetToPrepare, rank: 110}},
		},
		{
			name: "draft", title: lang.Text{"Dự thảo biên bản", "Draft minutes"},
			file:  fileNames{"bien-ban-hoi-nghi-du-thao", "minutes-draft"},
			build: minutes.Draft, lack: NoDraft, asked: true,
			reports:  anyResult,
			signedAs: "minutes",
			sets:     []membership{{set: SetToSend, rank: 10, when: awaitsSigning}},
		},
		{
			name: "invitation", title: lang.Text{"Giấy mời, tệp lịch", "Notice, calendar file"},
			file:  fileNames{"giay-moi", "notice"},
			build: notices.Invitation, lack: NoItems, asked: true, handedOut: true,
			signers: officersSign, signedFor: notices.AsInvited,
			sets: []membership{{set: SetToPrepare, rank: 10}},
		},
		{
			name: "proxy", title: lang.Text{"Mẫu giấy ủy quyền", "Proxy form"},
			file:  fileNames{"giay-uy-quyen", "proxy-form"},
			build: polling.ProxyForm, lack: NoWeights, asked: true, byHand: true, handedOut: true,
			sets: []membership{{set: SetToPrepare, rank: 30}},
		},
		{
			name: "name-plates", title: lang.Text{"Biển tên để bàn", "Name plates"},
			file:  fileNames{"bien-ten", "name-plates"},
			build: notices.NamePlates, lack: NoUnits, asked: true, neededIf: never,
		},
		{
			name: "conclusions", title: lang.Text{"Thông báo kết luận", "Decisions and actions"},
			file:  fileNames{"thong-bao-ket-luan", "resolutions"},
			build: minutes.Conclusions, lack: NoDecision, asked: true,
			reports: isOfSubstance,
			signers: officersSign,
			sets:    []membership{{set: SetToSend, rank: 40}},
		},
		{
			name: "extract", title: lang.Text{"Trích biên bản từng quyết định", "Certified extracts"},
			file:  fileNames{"trich-bien-ban", "extract"},
			build: minutes.Extracts, lack: NoDecision, asked: true, neededIf: never, printsMinutes: true,
			reports: isOfSubstance,
			signers: officersSign,
		},
		{
			name: "news", title: lang.Text{"Tin ngắn", "News item"},
			file:  fileNames{"tin-ngan", "news"},
			build: minutes.News, lack: NotHeld, asked: true, neededIf: never,
			reports: isAdopted,
		},
		{
			name: "full-record", title: lang.Text{"Biên bản đầy đủ diễn biến", "Full record"},
			file:  fileNames{"bien-ban-hoi-nghi-day-du", "minutes-full-record"},
			build: minutes.UnabridgedMinutes, lack: NotHeld, asked: true,
			reports:  anyResult,
			signedAs: "minutes",
		},
		{
			name: "reading", title: lang.Text{"Biên bản rút gọn để đọc", "Minutes to read aloud"},
			file:  fileNames{"bien-ban-hoi-nghi-ban-doc", "minutes-to-read"},
			build: minutes.Reading, lack: NotHeld, asked: true, neededIf: never, printsMinutes: true,
			reports: anyResult,
		},
		{
			name: ConfidentialKind, title: lang.Text{"Biên bản họp kín", "Confidential minutes"},
			file:  fileNames{"bien-ban-hop-kin", "confidential-minutes"},
			build: confidentialDocuments, lack: NoClosedSession, asked: true, confidential: true, printsMinutes: true,
		},
	}
}
