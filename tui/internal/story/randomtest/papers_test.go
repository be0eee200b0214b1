package randomtest

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/meeting/tally/graded"
	"thuky/meeting/tally/ranked"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A paperType is a type of ballot paper.
type paperType struct {
	name      string
	adapt     func(dice, *rule)                 // changes a random rule to suit the type
	configure func(*tally.Rule)                 // selects the type in the program's rule
	mark      func(*session, *vote, card) []int // returns what a voter marks
	enter     func(*session, []*vote, []int)    // types the marks of a whole paper
	recorded  func(mark int) tally.Mark         // returns the mark that the record must have
	isValid   func(*vote, ballot) bool
	count     func(v *vote, valid []ballot, r *result)
}

func paperTypes() []*paperType {
	return []*paperType{boxes(), strikeOut(), rankedPaper(), gradedPaper(), cumulativePaper()}
}

func boxes() *paperType {
	return &paperType{
		name: "boxes",
		adapt: func(d dice, r *rule) {
			if d.chance(40) {
				r.base, r.num, r.den, r.strict = tally.Valid, 0, 1, false // most votes win
			}
		},
		configure: func(*tally.Rule) {},
		mark:      (*session).markBoxes,
		enter:     (*session).enterBoxes,
		recorded:  recordedAnswer,
		isValid: func(v *vote, b ballot) bool {
			return v.election == nil || countOf(b.marks, inFavour) <= v.rule.seats
		},
		count: countForAndAgainst,
	}
}

func strikeOut() *paperType {
	return &paperType{
		name:      "strike",
		adapt:     func(dice, *rule) {},
		configure: func(r *tally.Rule) { r.Strike = true },
		mark: func(s *session, v *vote, _ card) []int {
			return s.approve(v, against)
		},
		enter:    func(s *session, _ []*vote, marks []int) { s.typeNumbersOf(marks, against) },
		recorded: recordedAnswer,
		isValid: func(v *vote, b ballot) bool {
			kept := countOf(b.marks, inFavour)
			return kept <= v.rule.seats && (kept > 0 || len(b.marks) == 1)
		},
		count: countForAndAgainst,
	}
}

func rankedPaper() *paperType {
	return &paperType{
		name: "ranked",
		adapt: func(d dice, r *rule) {
			r.base, r.num, r.den, r.strict, r.weighted = tally.Valid, 1, 2, true, false
			r.reopen = r.seats == 1 && d.chance(75)
		},
		configure: func(r *tally.Rule) { r.Paper, r.Marks = ranked.Paper, 0 },
		mark:      (*session).markRanks,
		enter: func(s *session, _ []*vote, marks []int) {
			for rank := 1; slices.Contains(marks, rank); rank++ {
				s.write("%d ", slices.Index(marks, rank)+1)
			}
		},
		isValid:  func(_ *vote, b ballot) bool { return slices.Contains(b.marks, 1) },
		recorded: recordedNumber,
		count:    countRanks,
	}
}

var levelNames = []string{"Gold", "Silver", "Bronze"}

func gradedPaper() *paperType {
	return &paperType{
		name:  "graded",
		adapt: func(_ dice, r *rule) { r.seats, r.weighted = 0, false },
		configure: func(r *tally.Rule) {
			r.Paper, r.Both = graded.Paper, tally.BothName
			r.Options = tally.MustEncodeObject(graded.Options{Levels: levelNames})
		},
		mark: func(s *session, v *vote, _ card) (marks []int) {
			for range v.names {
				marks = append(marks, oneOf(s.dice, 0, 1, 1, 1, 2, 2, 3))
			}
			return marks
		},
		enter: func(s *session, _ []*vote, marks []int) {
			for _, level := range marks {
				s.write("%c", ".123"[level])
			}
		},
		isValid:  func(*vote, ballot) bool { return true },
		recorded: recordedNumber,
		count:    countGrades,
	}
}

func cumulativePaper() *paperType {
	return &paperType{
		name:      "cumulative",
		adapt:     func(_ dice, r *rule) { r.base, r.num, r.den, r.strict, r.seats = tally.Present, 0, 1, true, 2 },
		configure: func(r *tally.Rule) { r.Paper, r.Marks = tally.Cumulative, 0 },
		mark:      (*session).markAmounts,
		enter:     (*session).enterAmounts,
		recorded:  func(int) tally.Mark { return tally.None },
		isValid:   func(v *vote, b ballot) bool { return sum(b.marks) <= b.card.votes*v.rule.seats },
		count:     countAmounts,
	}
}

func recordedAnswer(mark int) tally.Mark {
	return map[int]tally.Mark{inFavour: tally.Agree, against: tally.Disagree, noMark: tally.None}[mark]
}

func recordedNumber(mark int) tally.Mark {
	if mark == noMark {
		return tally.None
	}
	return tally.MarkForGradeOrRank(mark)
}

// approve returns marks in favour of about as many names as v has seats. The
// other names get the mark rest.
func (s *session) approve(v *vote, rest int) []int {
	marks := slices.Repeat([]int{rest}, len(v.names))
	for range v.rule.seats + oneOf(s.dice, 0, 0, 0, 0, 0, 0, 0, 1, 1, -1) {
		marks[min(s.IntN(len(marks)), s.IntN(len(marks)))] = inFavour
	}
	return marks
}

// markBoxes marks the boxes that the printed ballot paper has.
func (s *session) markBoxes(v *vote, _ card) []int {
	switch {
	case v.election == nil:
		return s.randomAnswers(v)
	case v.hasAgainstBox:
		marks := s.approve(v, against)
		if s.chance(20) {
			marks[s.IntN(len(marks))] = noMark
		}
		return marks
	}
	return s.approve(v, noMark)
}

// typeNumbersOf types the numbers of the lines that have the given mark.
func (s *session) typeNumbersOf(marks []int, mark int) {
	for i, m := range marks {
		if m == mark {
			s.write("%d ", i+1)
		}
	}
}

// enterBoxes types the approvals. If the paper has a box against each name, she
// types the blank lines, and otherwise the votes against.
func (s *session) enterBoxes(pile []*vote, marks []int) {
	exception, key := against, "-"
	if pile[0].hasAgainstBox {
		exception, key = noMark, "."
	}
	if pile[0].hasAgainstBox && countOf(marks, against) == len(marks) {
		s.press("ctrl+a")
	}
	s.typeNumbersOf(marks, inFavour)
	for i, mark := range marks {
		if mark == exception {
			s.write("%d%s ", i+1, key)
		}
	}
}

// markRanks ranks some of the lines. In a first round, the voters may prefer to
// reopen the nominations.
func (s *session) markRanks(v *vote, _ card) []int {
	order := s.Perm(len(v.names))
	if v.rule.reopen {
		last := len(order) - 1
		order = filter(order, func(i int) bool { return i != last })
		if len(v.election.rounds) == 0 && s.chance(45) {
			order = slices.Insert(order, 0, last)
		}
	}
	marks := make([]int, len(v.names))
	for rank, i := range order[:1+s.IntN(len(order))] {
		marks[i] = rank + 1
	}
	return marks
}

// markAmounts divides the votes of c, and now and then gives too many.
func (s *session) markAmounts(v *vote, c card) []int {
	marks := make([]int, len(v.names))
	for range v.rule.seats + oneOf(s.dice, 0, 0, 0, 0, 0, 0, 1) {
		marks[s.IntN(len(marks))] += c.votes
	}
	return marks
}

// enterAmounts fills in the form for a cumulative ballot paper. If the program is
// killed meanwhile, the figures must still be there.
func (s *session) enterAmounts(pile []*vote, marks []int) {
	openForm := func() {
		if s.dialog() == nil {
			s.press("space")
		}
	}
	openForm()
	fill := func() {
		for i, amount := range marks {
			if amount > 0 {
				s.set(lang.Same(strconv.Itoa(i+1)+". "+pile[0].names[i]), strconv.Itoa(amount))
			}
		}
	}
	fill()
	if s.chance(10) {
		typed := numbersIn(s.plan.lang, s.form().AllText())
		s.restartInCount()
		openForm()
		s.expect(slices.Equal(numbersIn(s.plan.lang, s.form().AllText()), typed), rightResults,
			"a restart loses the figures of a cumulative ballot paper")
		fill()
	}
	s.press("ctrl+s")
}

// restartInCount restarts the program, and returns to the count.
func (s *session) restartInCount() {
	s.restart()
	s.require(s.controls().Screen() == ui.VoteScreen, workingKeys, "a restart does not return to the count")
}

// cardsLeft returns the cards whose ballot papers have not been entered in v.
func cardsLeft(v *vote) []card {
	return filter(v.cards, func(c card) bool {
		return !slices.ContainsFunc(v.ballots, func(b ballot) bool { return b.card.members[0] == c.members[0] })
	})
}

// enterPaper enters the next ballot paper of a pile, or all that remain.
func (s *session) enterPaper(pile []*vote) {
	v := pile[0]
	s.cover(v.rule.paper.name)
	remaining := cardsLeft(v)
	s.require(len(remaining) > 0, honestF4, "F4 asks for a ballot paper, but all have been entered")
	if len(remaining) == v.missing {
		s.finishShortCount(v)
		return
	}
	s.showCount()
	c := remaining[0]
	if !v.inCardOrder {
		c = oneOf(s.dice, remaining...)
	}
	ballots, marks := s.markPaper(pile, c)
	if s.mayEnterAsPile(pile, ballots) && s.chance(25) {
		s.enterPile(pile, remaining[v.missing:], ballots, marks)
		return
	}
	s.enterCardNumber(v, c)
	events := s.Backend.EventCount()
	if s.chance(6) {
		s.closeDialogs()
		s.press("ctrl+x", "enter")
		for i := range ballots {
			ballots[i].spoiled = true
		}
	} else {
		s.makeSlip(v, c)
		v.rule.paper.enter(s, pile, marks)
		s.eraseExtraMark(v, marks)
		s.takeDetour(v)
		s.checkPaperOnScreen(v, marks)
		s.press("enter")
		s.confirmIfAsked()
	}
	s.require(s.hasRecorded(events, meeting.PaperSealed{}), workingKeys, "Enter does not record the ballot paper")
	if s.keeps() {
		s.papersInARow++
		for i, v := range pile {
			v.ballots = append(v.ballots, ballots[i])
		}
	}
}

// markPaper returns the ballot of c in each vote of a pile, and the marks of all
// lines of the ballot paper.
func (s *session) markPaper(pile []*vote, c card) (ballots []ballot, marks []int) {
	for _, v := range pile {
		b := ballot{card: c, marks: v.rule.paper.mark(s, v, c)}
		ballots, marks = append(ballots, b), append(marks, b.marks...)
	}
	return ballots, marks
}

// enterCardNumber begins a weighted ballot paper, perhaps after trying a card that
// is already entered.
func (s *session) enterCardNumber(v *vote, c card) {
	if !v.rule.weighted {
		return
	}
	if len(v.ballots) > 0 && s.chance(10) {
		s.write("%d", v.ballots[0].card.holder.card)
		s.wantRefused(meeting.ErrCardEntered, func() { s.press("enter") })
	}
	s.write("%d", c.holder.card)
	s.press("enter")
}

// makeSlip may mark the first line by mistake, and then erase that mark or the whole paper.
func (s *session) makeSlip(v *vote, c card) {
	if v.rule.paper.name == cumulativePaper().name || !s.chance(8) {
		return
	}
	if s.chance(50) {
		s.press("1", "backspace")
		return
	}
	s.press("1", "ctrl+z")
	s.enterCardNumber(v, c)
}

// eraseExtraMark may type one number too many after the given marks, and then erase
// it. The number may be that of a line which is marked already.
func (s *session) eraseExtraMark(v *vote, marks []int) {
	if v.rule.paper.name == cumulativePaper().name || !s.chance(15) {
		return
	}
	if v.rule.paper.name == gradedPaper().name { // a key beyond the last line is refused
		s.press("backspace", "2", "backspace")
		v.rule.paper.enter(s, nil, marks[len(marks)-1:])
		return
	}
	s.press(strconv.Itoa(1+s.IntN(min(9, len(marks)))), "backspace")
}

// countAgain holds a second count of a pile whose ballot papers have all been
// entered. The papers come in another order, and the counts must agree.
func (s *session) countAgain() bool {
	pile := s.currentPile()
	if pile == nil || s.controls().Screen() != ui.VoteScreen {
		return false
	}
	v := pile[0]
	isCounted := v.rule.method == meeting.SecretPapers && v.cards != nil && len(cardsLeft(v)) == 0
	tooLate := v.declared || v.recounted || v.lots != nil
	if !isCounted || tooLate || v.combined || s.papersInARow == 0 {
		return false
	}
	s.press("ctrl+k")
	s.set(text.RecountTeller, "Tess Teller")
	for n := 0; n < 2 && s.dialog() != nil; n++ { // the form may ask about her name
		s.press("ctrl+s")
	}
	for _, i := range s.Perm(len(v.ballots)) {
		s.recountPaper(pile, i)
	}
	s.pressToRecord("enter", meeting.RecountEnded{})
	s.require(len(s.record.Round(v.id).Differences()) == 0, rightResults, "two equal counts differ")
	for _, v := range pile {
		v.recounted = true
	}
	return true
}

// recountPaper enters the ballot paper with the given index in the second count.
func (s *session) recountPaper(pile []*vote, index int) {
	v, events := pile[0], s.Backend.EventCount()
	if v.rule.weighted {
		s.typeFigure(v.ballots[index].card.holder.card)
		s.press("enter")
	}
	var marks []int
	for _, v := range pile {
		marks = append(marks, v.ballots[index].marks...)
	}
	if v.ballots[index].spoiled {
		s.closeDialogs()
		s.press("ctrl+x")
	} else {
		v.rule.paper.enter(s, pile, marks)
		s.eraseExtraMark(v, marks)
	}
	s.press("enter")
	s.confirmIfAsked()
	s.require(s.hasRecorded(events, meeting.PaperRecounted{}), workingKeys, "Enter does not record the ballot paper")
}

// takeDetour may leave a half-marked ballot paper of v and return to it. The paper
// keeps its marks.
func (s *session) takeDetour(v *vote) {
	detours := [][]string{
		{"tab", "5", "enter"}, {"shift+tab", "5", "enter"}, {"f3", "esc"}, {"f2", "esc"}, {"f1", "right", "esc"},
	}
	if len(v.ballots) > 0 {
		detours = append(detours, []string{"pgup", "esc"})
	}
	if len(v.ballots) > 0 && !s.confidential[s.item] { // there, Ctrl+R may reveal the marks
		detours = append(detours, []string{"ctrl+r", "esc"})
	}
	switch s.IntN(25) {
	case 0:
		s.restartInCount()
	case 1:
		s.command(text.ItemNote.Label)
		s.papersInARow = 0 // Ctrl+Z reaches the sentence before any earlier ballot paper
		note := s.newMarker(written)
		s.write("%s.", note.word)
		if isOpen[*dialog.Form](s) { // the item approves the last minutes
			s.press("ctrl+s")
		} else {
			s.press("esc")
		}
		s.wantSaved(note)
	case 2, 3, 4, 5:
		s.press(oneOf(s.dice, detours...)...)
	}
}

// checkPaperOnScreen checks that the secretary's own screen shows the number of the
// ballot paper, and a tick for each approval.
func (s *session) checkPaperOnScreen(v *vote, marks []int) {
	if s.plan.projector == mirrored || v.rule.paper.name != boxes().name || v.combined || s.record.Round(v.id).Sealed {
		return
	}
	screen := s.Screen()
	s.expect(strings.Contains(screen, s.say(text.PaperNext, len(v.ballots)+1)), sameFigures,
		"the screen does not show ballot paper %d", len(v.ballots)+1)
	for i, name := range v.names {
		if v.election == nil { // the only line, which may wrap
			name = ""
		}
		s.expect(strings.Contains(screen, "[✓] "+name) == (marks[i] == inFavour), sameFigures,
			"the screen has the wrong mark for %s", name)
	}
}

// mayEnterAsPile reports whether many papers with these ballots can be entered at
// once.
func (s *session) mayEnterAsPile(pile []*vote, ballots []ballot) bool {
	for i, v := range pile {
		marks := ballots[i].marks
		exception := map[bool]int{true: noMark, false: against}[v.hasAgainstBox]
		onlyApprovals := slices.Contains(marks, inFavour) && !slices.Contains(marks, exception)
		isWeightedBoxes := v.rule.weighted && v.rule.paper.name == boxes().name
		if !isWeightedBoxes || !onlyApprovals || !v.rule.paper.isValid(v, ballots[i]) {
			return false
		}
	}
	return true
}

// enterPile enters the same marks for all the given cards.
func (s *session) enterPile(pile []*vote, cards []card, ballots []ballot, marks []int) {
	s.press("ctrl+a")
	if v := pile[0]; v.missing > 0 {
		s.set(text.PileExcept, strconv.Itoa(cardsLeft(v)[0].holder.card))
	}
	if len(marks) > 1 {
		var numbers []string
		for i, mark := range marks {
			if mark == inFavour {
				numbers = append(numbers, strconv.Itoa(i+1))
			}
		}
		s.press("tab", "ctrl+u")
		s.write("%s", strings.Join(numbers, " "))
	}
	s.press("ctrl+s")
	s.pressToRecord("enter", meeting.PaperSealed{})
	for i, v := range pile {
		v.hasPile = true
		for _, c := range cards {
			v.ballots = append(v.ballots, ballot{card: c, marks: ballots[i].marks})
		}
	}
	s.cover("pile")
}

// finishShortCount shows the result of v although a ballot paper is missing. From
// there, F4 must lead to the declaration.
func (s *session) finishShortCount(v *vote) {
	s.showCount()
	s.press("ctrl+r")
	for !v.declared {
		_, counts := match(s.say(text.DueCount), s.controls().NextStep(), true)
		s.require(!counts, honestF4, "F4 cannot finish a count with a ballot paper missing")
		s.takeNextStep()
	}
}
