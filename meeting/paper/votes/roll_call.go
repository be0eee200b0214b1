package votes

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

// answerLabels names each answer that a member can give on a motion or candidate.
var answerLabels = map[tally.Mark]lang.Text{
	tally.Agree: prose.AgreeColumn, tally.Disagree: prose.AgainstColumn, tally.None: {"Không ý kiến", "Abstained"},
}

// rollCallLabels holds the texts for the cells of the table of a roll call.
type rollCallLabels struct {
	answers                   map[tally.Mark]lang.Text
	noAnswer, absent, recused lang.Text
}

// The table of a roll call has words in its cells, or signs if its columns are
// narrow.
var (
	rollCallWords = rollCallLabels{
		answers:  answerLabels,
		noAnswer: lang.Text{"Không trả lời", "No answer"}, absent: lang.Text{"Vắng", "Absent"}, recused: prose.RecusedColumn,
	}
	rollCallSigns = rollCallLabels{
		answers: map[tally.Mark]lang.Text{
			tally.Agree: {"Đ", "F"}, tally.Disagree: {"K", "A"}, tally.None: lang.Same("–"),
		},
		noAnswer: lang.Same("0"), absent: lang.Text{"V", "X"}, recused: lang.Text{"KBQ", "R"},
	}
)

// writeRollCallTable writes how each member voted in r, if their names were
// recorded.
//
// For a roll call, it writes a table. Members in the room come first, in the
// order of the member list. For a poll (a vote counted by voting cards), it
// writes lists of names instead.
func (w *Writer) writeRollCallTable(r *meeting.Round) {
	w.writePollVotesByName(r)
	if r.Method != meeting.RollCallVote {
		return
	}

	names, labels := w.terms.CandidateNames(r), rollCallWords
	motion := ""
	if r.IsMotion() { // a motion has no heading, so name it here
		motion = prose.UpperFirst(prose.AsClause(r.Subject))
		w.WriteParagraph(
			w.localise(lang.Text{"Ý kiến của từng đơn vị về “%s” khi được gọi tên:", "The members answered on “%s”:"},
				motion))
	} else {
		w.WriteParagraph(w.localise(lang.Text{"Ý kiến của từng đơn vị khi được gọi tên:", "The members answered:"}))
	}

	if r.TakesOneAnswer() {
		names = []string{w.localise(lang.Text{"Chọn", "Voted for"})}
	}
	if len(names) > prose.MaxNamedColumns {
		labels = rollCallSigns
		silence := lang.Text{"không trả lời", "no answer"}
		if r.SilenceAbstains {
			silence = lang.Text{"không trả lời, tính là không ý kiến", "no answer, counted as abstaining"}
		}
		w.WriteItalic(w.localise(lang.Text{
			"Ký hiệu: Đ là đồng ý; K là không đồng ý; – là không ý kiến; 0 là %s; V là vắng khi gọi, không tính; KBQ là không biểu quyết về chính đơn vị mình.",
			"F: for; A: against; –: abstained; 0: %s; X: absent when called, not counted; " +
				"R: no vote on own candidacy.",
		}, silence))
	}

	s := prose.MarkGrid{Name: motion, Content: prose.SignsGrid, Names: names}
	if r.TakesOneAnswer() {
		s.Content = prose.NamesGrid
	}
	s.LeadColumns = w.NumberedTable(4, w.Column(prose.MemberColumn, 9)).Columns
	for i, id := range r.RollCallVoters() {
		row := prose.MarkRow{
			Lead: []string{strconv.Itoa(i + 1), w.attendance.NameInRollCall(r, id, w.MemberNameByID(id))},
			Note: w.rollCallRemark(r, id),
		}
		row.Marks = w.answerCells(r, id, labels)
		s.Rows = append(s.Rows, row)
	}
	w.WriteMarkGrid(s, prose.CandidatesKey)
}

// answerCells returns a member's answer on each name in the roll call r, or the one rival whom they named.
func (w *Writer) answerCells(r *meeting.Round, member meeting.ID, labels rollCallLabels) (cells []string) {
	v := r.Vote(member)
	switch {
	case !r.TakesOneAnswer():
	case v == nil:
		return []string{w.localise(labels.noAnswer)}
	case slices.Contains(v.Marks, tally.Agree):
		return []string{r.Candidates[slices.Index(v.Marks, tally.Agree)].Name}
	default:
		return []string{w.localise(labels.answers[tally.None])}
	}

	for i, c := range r.Candidates {
		label := labels.noAnswer
		switch {
		case r.Recused(member, c):
			label = labels.recused
		case r.Missed(member, i):
			label = labels.absent
		case r.Answered(member, i):
			label = labels.answers[v.Marks[i]]
		}
		cells = append(cells, w.localise(label))
	}
	return cells
}

// rollCallRemark returns the remark on a member who missed part of the roll
// call r or gave no answer, and "" for other members. A replaced answer gets no
// remark, because it may have been the secretary's slip.
func (w *Writer) rollCallRemark(r *meeting.Round, member meeting.ID) string {
	missed, silent := false, false
	for i, c := range r.Candidates {
		missed = missed || r.Missed(member, i)
		if !r.Answered(member, i) && !r.Missed(member, i) && !r.Recused(member, c) {
			silent = true
		}
	}
	switch {
	case missed:
		return w.localise(lang.Text{"Chỉ có mặt khi gọi một số tên", "Present for some of the names only"})
	case silent && r.SilenceAbstains:
		return w.localise(lang.Text{"Không trả lời thì tính là không ý kiến", "No answer counts as abstaining"})
	}
	return ""
}

// writeRollCallInAnnex refers to an annex with the answers in r, if it was a roll call.
func (w *Writer) writeRollCallInAnnex(r *meeting.Round) {
	if r.Method != meeting.RollCallVote {
		return
	}
	title := w.localise(lang.Text{"ý kiến của từng đơn vị, %s", "answers, %s"}, w.terms.VoteName(r))
	reference := w.Minutes.AddAnnex(meeting.VoteKey(r.ID), "answers", title, func() { w.writeRollCallTable(r) })
	w.WriteParagraph(w.localise(lang.Text{"Ý kiến của từng đơn vị: %s.", "For each member's answer, %s."}, reference))
}

// writeAnswersByName lists the members by their answer, if the motion r was decided by roll call.
func (w *Writer) writeAnswersByName(r *meeting.Round) {
	w.writePollVotesByName(r)
	if r.Method != meeting.RollCallVote {
		return
	}
	noAnswer, join := rollCallWords.noAnswer, w.JoinNames
	if r.SilenceAbstains {
		noAnswer = lang.Text{"Không trả lời, tính là không có ý kiến", "No answer, counted as abstaining"}
	}
	namesByAnswer := map[lang.Text][]string{}
	for _, id := range r.RollCallVoters() {
		answer, called := noAnswer, w.MemberNameByID(id)
		if r.Answered(id, 0) {
			answer = sideLabel(r, r.Vote(id).Marks[0])
		}
		if u := w.M.Unit(id); u != nil && w.Settings.Persons {
			called, join = w.PersonWithoutOrganisation(u.Sent()).Called(), w.ListPeople
		}
		namesByAnswer[answer] = append(namesByAnswer[answer], w.attendance.NameInRollCall(r, id, called))
	}
	text := ""
	for _, answer := range []lang.Text{
		sideLabel(r, tally.Agree), sideLabel(r, tally.Disagree), sideLabel(r, tally.None), noAnswer,
	} {
		if names := namesByAnswer[answer]; len(names) > 0 {
			text += " " + w.localise(answer) + ": " + strings.TrimSuffix(join(names), ".") + "." // "Jr." has its own
		}
	}
	w.WriteParagraph(text)
}
