package notices

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// This file has the chair's words in full. The screen has space only for a [Cue].

// callForHands puts a question to the vote.
var callForHands = lang.Text{
	"Ai tán thành xin giơ tay. Không tán thành? Ý kiến khác?", "Those in favour? Against? Any abstentions?",
}

// writeLine writes a paragraph for the chair to read.
func (w *writer) writeLine(words lang.Text, facts ...any) {
	w.WriteParagraph(w.Localise(words, facts...))
}

// writePassage writes the chair's words for an agenda item. If motion is not empty, the
// chair puts it to the vote. An organisation's own cue replaces the whole passage.
func (w *writer) writePassage(it *meeting.Item, motion string) {
	switch itemType := w.cueItemType(it); {
	case w.HasCustomPhrase("chair." + string(itemType)):
		w.WriteParagraph(w.cueForItem(it, motion))
	case itemType == meeting.Closing:
		w.writeClosing(it, motion)
	case itemType == meeting.Tellers:
		w.writeLine(lang.Text{"Tổ kiểm phiếu dự kiến gồm %s.", "The proposed tellers are %s."},
			w.joinPeople(w.TellerNames()))
		w.writeLine(callForHands)
		w.writeLine(lang.Text{"Mời Tổ kiểm phiếu phổ biến thể lệ.", "The tellers will explain the rules."})
	case motion == "", it.Type == meeting.Tellers, it.Type == meeting.Balloting:
		w.writeIntroduction(it, itemType)
	case itemType == meeting.Other, itemType == meeting.Scores: // the motion says it all
		w.writeMotion(it, motion)
	default:
		w.writeIntroduction(it, itemType)
		w.writeMotion(it, motion)
	}
}

// writeIntroduction writes the words for an agenda item whose cue is that of part.
func (w *writer) writeIntroduction(it *meeting.Item, itemType meeting.ItemType) {
	switch {
	case itemType == meeting.RollCall:
		w.writeLine(lang.Text{
			"Kính mời các đại biểu ổn định chỗ ngồi. Đề nghị Thư ký điểm danh.", "Please take your seats. The Secretary will take attendance.",
		})
	case itemType == meeting.Opening:
		w.writeWelcome()
	case it.Type == meeting.Report:
		w.writeReportIntroduction(it)
	case itemType == meeting.Discussion && w.followsReport(it):
		w.writeLine(lang.Text{"Mời các đơn vị thảo luận, góp ý cho báo cáo.", "The report is open for discussion."})
	case itemType == meeting.Nomination && w.electionsUnder(it) != nil:
		w.writeCallsForNominations(w.electionsUnder(it)...)
	case itemType == meeting.Balloting && w.electionsUnder(it) != nil:
		w.writeCallsToVote(w.electionsUnder(it))
	case it.Type == meeting.NewHeads && itemType == meeting.Other: // prepared names are never printed
		w.writeLine(lang.Text{
			"Tôi xin công bố %s, %s năm %s: %s Xin chúc mừng!", "The %s and %s for %s are: %s Congratulations!",
		}, w.HeadTitle(), w.DeputyTitle(), w.M.Info.YearName(w.M.Info.Year+1), prose.BlankField)
	case itemType == meeting.Pledging:
		w.writeCallToSign()
	case itemType == meeting.Directing:
		w.WriteParagraph(w.cueForItem(it, ""))
		w.WriteItalic(w.Localise(lang.Text{"(Sau phát biểu.)", "(After the address.)"}))
		w.writeLine(lang.Text{"Thay mặt %s, xin trân trọng cảm ơn.", "On behalf of %s, thank you."}, w.organisation())
	default:
		w.WriteParagraph(w.cueForItem(it, ""))
	}
}

// writeWelcome greets and introduces the guests, and gives the attendance.
func (w *writer) writeWelcome() {
	var guests []string
	for _, g := range w.GuestsOfChair() {
		guests = append(guests, w.guestWithOffice(g))
	}
	if w.IsVietnamese() {
		if len(guests) > 0 {
			w.WriteParagraphf("Kính thưa %s!", w.joinPeople(guests))
		}
		w.WriteParagraph(w.WithTerms("Thưa các đại biểu!"))
	}
	w.writeLine(lang.Text{"Hôm nay, %s tổ chức %s.", "On behalf of %s, welcome to the “%s”."},
		w.organisation(), prose.TextOrBlankField(w.MeetingName(w.M.Info.Title)))
	if len(guests) > 0 {
		w.writeLine(lang.Text{"Xin trân trọng giới thiệu và chào mừng %s.", "Please welcome %s."}, w.joinPeople(guests))
	}
	q, present, total := w.M.Quorum(), prose.BlankField, prose.BlankField
	if q.Present > 0 && !q.Unknown.Present {
		present = w.FormatCount(q.Present)
	}
	if q.Members > 0 && !q.Unknown.Members {
		total = w.FormatCount(q.Members)
	}
	w.writeLine(lang.Text{"Có mặt %s/%s đơn vị.", "Members present: %s of %s."}, present, total)
}

// writeMotion puts a motion that the meeting type provides. Before the agenda is
// adopted, the chair and secretary are introduced.
func (w *writer) writeMotion(it *meeting.Item, motion string) {
	adoptsAgenda := it.Type == meeting.Opening && name.Equal(motion, "thông qua chương trình")
	if adoptsAgenda {
		w.writeLine(lang.Text{"Chủ trì Hội nghị là %s; thư ký là %s.", "The Chair is %s, and the Secretary is %s."},
			w.joinPeople(w.OfficerNames(meeting.Chair)), w.joinPeople(w.OfficerNames(meeting.Secretary)))
		items := slices.DeleteFunc(w.M.SubItems(nil), func(x *meeting.Item) bool { return x.Skipped || x.Untitled })
		motion += " gồm " + w.FormatCount(len(items)) + " nội dung"
	}
	if w.HasCustomPhrase("chair.motion") {
		w.WritePhrase("chair.motion", "nội dung", prose.LowerFirst(motion))
		return
	}
	w.WriteParagraph(w.ForDecidingBody().Localise(lang.Text{"Đề nghị Hội nghị %s.", "The motion is: %s."},
		prose.LowerFirst(prose.AsClause(motion))))
	w.writeLine(callForHands)
}

func (w *writer) writeReportIntroduction(it *meeting.Item) {
	w.writeLine(lang.Text{"Sau đây là %s.", "The next item is: %s."}, prose.AsClause(it.Name))
	if w.IsPresentedByChair(it) {
		return
	}
	w.writeLine(lang.Text{"Kính mời %s trình bày.", "%s, please present it."},
		prose.WithCommaAfterOffice(w.presenter(it)))
}

// followsReport reports whether the agenda item before it is a report.
func (w *writer) followsReport(it *meeting.Item) bool {
	at := slices.Index(w.M.Items, it)
	return at > 0 && w.M.Items[at-1].Type == meeting.Report
}

// electionsUnder returns the elections and awards that have business of the item's type under it.
func (w *writer) electionsUnder(it *meeting.Item) (elections []*meeting.Election) {
	for _, p := range w.M.BusinessUnder(it) {
		if p.Type == it.Type && p.Election != "" {
			elections = append(elections, w.M.Election(p.Election))
		}
	}
	return elections
}

// writeCallsForNominations opens and closes each list that is not drawn from another vote.
func (w *writer) writeCallsForNominations(elections ...*meeting.Election) {
	for _, e := range elections {
		if e.From != "" {
			continue
		}
		if e.IsChoice() {
			w.writeLine(lang.Text{"Mời Thư ký đọc các phương án để %s.", "The Secretary will read the options for %s."},
				w.contestName(e))
			continue
		}

		seats := ""
		if e.Rule.Quota > 0 {
			seats = w.Localise(lang.Text{", chọn tối đa %s", ", with %s seat(s)"}, w.FormatCount(e.Rule.Quota))
		}
		w.WriteParagraph(w.ForDecidingBody().Localise(lang.Text{
			"Hội nghị %s%s. Mời các đơn vị đề cử. Có đơn vị nào xin rút không? Mời Thư ký đọc lại để chốt danh sách.",
			"Nominations are open for %s%s. Does anyone wish to withdraw? The Secretary will read the final list.",
		}, w.contestName(e), seats))
	}
}

// writeCallsToVote opens the vote on each election or award, and asks for any count. It
// first calls for nominations that have no row of their own.
func (w *writer) writeCallsToVote(elections []*meeting.Election) {
	for _, e := range elections {
		nominates := func(p meeting.PlanRow) bool { return p.Type == meeting.Nomination && p.Election == e.ID }
		if !slices.ContainsFunc(w.M.Plan(), nominates) {
			w.writeCallsForNominations(e)
		}
		w.writeLine(lang.Text{"Mời các đơn vị %s %s.", "We now come to the %s for %s."},
			terms.NounForVotingMethod(w.methodOf(e)), w.contestName(e))
		if !w.methodOf(e).Secret() {
			continue
		}
		w.WriteItalic(w.Localise(lang.Text{"(Chờ kiểm phiếu.)", "(Wait for the count.)"}))
		if w.HasCustomPhrase("chair.result") {
			w.WritePhrase("chair.result", "nội dung", e.Name)
		} else {
			w.writeLine(lang.Text{"Mời Tổ kiểm phiếu công bố kết quả %s.", "The tellers will give the result for %s."},
				w.contestName(e))
		}
	}
}

// contestName returns the name of an election or award. In Vietnamese, a verb precedes it.
func (w *writer) contestName(e *meeting.Election) string {
	name := prose.AsClause(e.OnPaper())
	switch {
	case e.IsChoice() && w.IsVietnamese():
		return "chọn " + prose.WithoutRepeat("chọn", name)
	case e.Office == meeting.Award:
		return w.ChooseByLanguage("bình xét ", "") + name
	}
	return w.ChooseByLanguage("bầu ", "") + prose.TrimElectionVerb(true, name)
}

func (w *writer) writeCallToSign() {
	w.writeLine(lang.Text{
		"Kính mời đại diện các đơn vị lên ký giao ước thi đua năm %s.",
		"Will the members please come forward to sign the pledge for %s.",
	}, w.M.Info.YearName(w.M.Info.Year+1))
	if witness := w.PledgeWitness(); !witness.IsZero() {
		w.writeLine(lang.Text{"Kính mời %s chứng kiến.", "I invite %s to witness it."},
			prose.WithCommaAfterOffice(prose.LowerHonorific(witness.String())))
	}
}

// writeClosing puts the last motion, if there is one, and closes the meeting.
func (w *writer) writeClosing(it *meeting.Item, motion string) {
	if draft, adopts := strings.CutPrefix(prose.LowerFirst(motion), "thông qua "); adopts {
		w.WriteParagraph(w.Localise(lang.Same("Mời Thư ký đọc dự thảo %s. Có ý kiến bổ sung không?"), draft))
	}
	if motion != "" {
		w.writeMotion(it, motion)
	}
	w.writeLine(lang.Text{
		"Tôi tuyên bố bế mạc Hội nghị. Kính chúc các đại biểu sức khỏe!", "Thank you all. I declare the meeting closed.",
	})
}

// organisation returns the organisation's name, or dots if it is not known.
func (w *writer) organisation() string {
	return prose.TextOrBlankField(prose.AsClause(prose.OrganisationName(w.M.Info)))
}

// joinPeople lists people within a sentence. It returns dots if there are none.
func (w *writer) joinPeople(people []string) string {
	lowered := make([]string, len(people))
	for i, p := range people {
		lowered[i] = prose.LowerHonorific(p)
		if member, isUnnamed := strings.CutPrefix(p, "Đại diện "); isUnnamed {
			lowered[i] = "đại diện " + member
		}
	}
	return prose.TextOrBlankField(w.JoinNames(lowered))
}
