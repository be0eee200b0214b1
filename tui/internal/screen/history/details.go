package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// eventDetails holds the parts of an event's description other than the name of
// its type, which comes from [text.EventName].
type eventDetails struct {
	targetSeq   uint64        // the event that it undoes, redoes or retimes; 0 if none
	qualifier   string        // the sort of change, if the type's name does not say
	paperNumber int           // the ballot paper that it entered or changed; 0 if none
	subject     string        // the name of the thing affected; empty if obvious or no longer known
	extra       func() string // formats the rest, such as old and new values; may be nil
}

// detailsOf returns the parts of the description of the event s, such as its
// subject. An event type needs a case here only if it has more to show than
// [describer.defaultSubject] and a reason. Names are looked up in d.m. The
// names of things that the event changed or removed are looked up in d.before.
//
// The extra text is computed on demand, because the label of the undo key is
// rebuilt after every event and needs only the summary.
func (d describer) detailsOf(s meeting.Step) eventDetails {
	m, before := d.m, d.before
	switch b := s.Body.(type) {
	// The meeting and its record
	case meeting.Created:
		return eventDetails{subject: b.Info.Title, extra: func() string {
			if len(b.Titles) == 0 {
				return d.T(text.DetailPlain, len(b.Units), len(b.Items))
			}
			return d.T(text.DetailSetup, len(b.Units), len(b.Items), len(b.Titles))
		}}
	case meeting.InfoChanged:
		return eventDetails{extra: func() string {
			old := before().Info
			return ui.JoinParts(
				d.formatFormChanges(
					ui.Fields(setup.DetailQuestions(d.Frame, old, b.Info.Start)),
					ui.Fields(setup.DetailQuestions(d.Frame, b.Info, b.Info.Start))),
				d.formatFormChanges(
					ui.Fields(minutes.DetailQuestions(d.Frame, old)),
					ui.Fields(minutes.DetailQuestions(d.Frame, b.Info))),
				d.formatLabelled(text.Reason, b.Reason),
				d.formatLabelled(text.AgendaName,
					ui.JoinNames(b.Items, func(n meeting.NewItem) string { return n.Name })),
			)
		}}
	case meeting.Undone:
		return eventDetails{targetSeq: b.Seq}
	case meeting.UndoneAlone:
		return eventDetails{targetSeq: b.Seq}
	case meeting.Redone:
		return eventDetails{targetSeq: b.Seq}
	case meeting.Retimed:
		return eventDetails{targetSeq: b.Seq, extra: func() string {
			it := findOrZero(before().Actions(), func(s meeting.Step) bool { return s.Event.Seq == b.Seq })
			return d.formatOldAndNew(d.FormatTime(it.Event.Occurred), d.FormatTime(b.Occurred))
		}}
	case meeting.TimeGiven:
		return eventDetails{targetSeq: b.Seq, extra: func() string { return cmp.Or(b.Time, "–") }}
	case meeting.AttendanceCounted:
		return eventDetails{extra: func() string { return d.formatHeadCountChanges(b) }}
	case meeting.ParticipationSet:
		return d.participationDetails(b)
	case meeting.HoldingGiven:
		return eventDetails{subject: attendance.DescribeHolding(d.Frame, d.m, b.Holding)}
	case meeting.HoldingWithdrawn:
		return eventDetails{extra: func() string { return d.describeEarlierHolding(b.Holding) }}
	case meeting.VotesWeighted:
		return d.weightingDetails(b)
	case meeting.HolderMarked:
		status := map[bool]meeting.Status{false: meeting.Absent, true: meeting.Present}[b.Present]
		return eventDetails{subject: ui.JoinParts(b.Name, d.T(text.Statuses[status]))}
	case meeting.MotionRuleSet:
		return eventDetails{subject: text.FormatRuleShort(d, b.Rule.Method, b.Rule.Rule)}
	case meeting.QuorumBasisSet:
		return eventDetails{subject: d.T(text.QuorumBases[b.Basis])}
	case meeting.ConfidentialitySet:
		return eventDetails{subject: ui.OrZero(d.m.Item(b.Item)).Name, extra: func() string {
			if !b.Confidential {
				return d.T(text.MadePublic)
			}
			return ui.JoinParts(b.Ground, b.Outcome)
		}}
	case meeting.GroupsSet:
		return eventDetails{subject: cmp.Or(ui.JoinParts(attendance.FormatGroups(b.Groups)...), "–")}
	case meeting.NextDateSet:
		date := strings.TrimSpace(b.Time + " " + text.FormatISODate(d.Locale, b.Date))
		return eventDetails{subject: cmp.Or(b.Words, date, "–")}
	case meeting.HouseStyleSet:
		return eventDetails{extra: func() string {
			m := before()
			return d.formatFormChanges(
				setup.HouseStyleFields(d.Frame, m, m.HouseStyle), setup.HouseStyleFields(d.Frame, m, b.HouseStyle))
		}}
	case meeting.PhrasesSet:
		return eventDetails{
			subject: d.T(text.DetailPhrases, len(b.Phrases)),
			extra:   func() string { return d.formatPhraseChanges(before(), b) },
		}
	case meeting.Amended:
		return eventDetails{
			subject: d.formatNote(b.Text),
			extra: func() string {
				return ui.JoinParts(d.formatLabelled(text.Reason, d.formatNote(b.Reason)),
					d.formatLabelled(text.AmendBy, b.By))
			},
		}
	case meeting.LetterheadAmended:
		return eventDetails{subject: d.formatNote(b.Reason), extra: func() string {
			amended := before().Info
			amended.Letterhead = b.Letterhead
			changes := d.formatFormChanges(
				ui.Fields(setup.LetterheadQuestions(d.Frame, before().Info)),
				ui.Fields(setup.LetterheadQuestions(d.Frame, amended)))
			return ui.JoinParts(changes, d.formatLabelled(text.AmendBy, b.By))
		}}
	case meeting.PhrasesAmended:
		return eventDetails{
			subject: d.formatNote(b.Reason),
			extra: func() string {
				return ui.JoinParts(d.T(text.DetailPhrases, len(b.Phrases)), d.formatLabelled(text.AmendBy, b.By))
			},
		}

	// The agenda
	case meeting.ItemBegun:
		about := ui.OrZero(m.Item(b.Item)).Name
		// Beginning an item ends the running one, which an undo would resume.
		if running := before().RunningItem(); running != nil {
			about = d.T(text.DetailEnds, about, running.Name)
		}
		return eventDetails{subject: about}
	case meeting.ItemNoted:
		return eventDetails{
			subject: ui.OrZero(m.Item(b.Item)).Name, extra: func() string { return d.formatNote(b.Note) },
		}
	case meeting.MinutesEdited:
		return d.editDetails(b)
	case meeting.MinutesStyleSet:
		return eventDetails{subject: d.T(text.MinutesStyles[b.Style])}
	case meeting.OutlineSet:
		return d.outlineDetails(b)
	case meeting.AgendaPlanned:
		return eventDetails{
			subject: strings.Join(ui.Labels(b.Items, func(n meeting.NewItem) string { return n.Name }), "; "),
		}
	case meeting.ItemMoved:
		return eventDetails{
			subject: ui.OrZero(m.Item(b.Item)).Name,
			extra:   func() string { return d.formatPosition(ui.OrZero(before().Item(b.Before)).Name) },
		}
	case meeting.ItemInserted:
		return eventDetails{subject: b.Name, extra: func() string {
			return ui.JoinParts(d.T(text.Minutes, b.Minutes), d.formatLabelled(text.Who, b.Who),
				d.formatPosition(ui.OrZero(before().Item(b.Before)).Name))
		}}
	case meeting.ItemChanged:
		return eventDetails{subject: b.Name, extra: func() string {
			it := ui.OrZero(before().Item(b.ID))
			return ui.JoinParts(d.formatFieldChange(text.ItemNameLabel, it.Name, b.Name),
				d.formatFieldChange(text.Who, it.Who, b.Who),
				d.formatFieldChange(text.PlannedMinutes, strconv.Itoa(it.Minutes), strconv.Itoa(b.Minutes)),
				d.formatFieldChange(text.ItemPart, d.T(it.Part.Name()), d.T(b.Part.Name())))
		}}

	// Members, guests and officers
	case meeting.UnitAdded:
		return eventDetails{
			subject: b.Name,
			extra: func() string {
				return ui.JoinParts(b.Representative.String(), d.formatLabelled(text.Formerly, b.Formerly))
			},
		}
	case meeting.UnitChanged:
		return eventDetails{subject: b.Name, extra: func() string {
			u := ui.OrZero(before().Unit(b.ID))
			return ui.JoinParts(d.formatFieldChange(text.UnitNameLabel, u.Name, b.Name),
				d.formatFieldChange(text.ColAttendee, u.Representative.String(), b.Representative.String()),
				d.formatFieldChange(text.Formerly, u.Formerly, b.Formerly))
		}}
	case meeting.RosterTaken:
		names := formatNameList(d, text.DetailMembers, b.Units, func(u meeting.RosterUnit) string { return u.Name })
		return eventDetails{subject: names, extra: func() string { return d.formatRosterChanges(before(), b) }}
	case meeting.UnitsMarked:
		return eventDetails{
			qualifier: d.T(text.Statuses[b.Status]),
			subject:   d.formatMemberNames(b.Units),
			extra:     func() string { return d.formatAttendanceChanges(before(), b) },
		}
	case meeting.MembershipChanged:
		return eventDetails{
			qualifier: d.T(text.Passages[b.How]),
			subject:   cmp.Or(b.Name, people.MemberName(m, b.Unit)),
			extra: func() string {
				return ui.JoinParts(b.Representative.String(), d.formatLabelled(text.Reason, b.Reason))
			},
		}
	case meeting.InterestDeclared:
		label := map[bool]lang.Text{false: text.InterestStays, true: text.InterestLeaves}[b.Leaves]
		if b.Over {
			label = text.InterestOver
		}
		return eventDetails{
			subject: people.MemberName(m, b.Unit),
			extra:   func() string { return ui.JoinParts(ui.OrZero(m.Item(b.Item)).Name, d.T(label), b.Nature) },
		}
	case meeting.StayCorrected:
		return eventDetails{
			subject: people.MemberName(m, b.Unit),
			extra:   func() string { return d.formatStayCorrection(before().Unit(b.Unit), b) },
		}
	case meeting.SubstituteNamed:
		return eventDetails{subject: people.MemberName(m, b.Unit), extra: func() string {
			if b.Person.IsZero() {
				return d.T(text.SubstituteGone)
			}
			return ui.JoinParts(b.Person.String(), d.formatLabelled(text.Authority, b.Authority))
		}}
	case meeting.GuestAdded:
		return eventDetails{
			subject: b.Person.String(),
			extra:   func() string { return d.formatPosition(guestByID(before(), b.Before).Person.String()) },
		}
	case meeting.GuestChanged:
		return eventDetails{
			subject: b.Person.String(),
			extra: func() string {
				return d.formatLabelled(text.DetailPrevious, guestByID(before(), b.ID).Person.String())
			},
		}
	case meeting.GuestMoved:
		return eventDetails{
			subject: guestByID(m, b.Guest).Person.String(),
			extra:   func() string { return d.formatPosition(guestByID(before(), b.Before).Person.String()) },
		}
	case meeting.ChairTaken:
		return eventDetails{subject: b.Who}
	case meeting.OfficerAdded:
		return eventDetails{subject: b.Person.String(), extra: func() string { return d.T(text.Roles[b.Role]) }}
	case meeting.OfficerChanged:
		return eventDetails{subject: b.Person.String(), extra: func() string {
			o := officerByID(before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.ColPerson, o.Person.String(), b.Person.String()),
				d.formatFieldChange(text.Role, d.T(text.Roles[o.Role]), d.T(text.Roles[b.Role])))
		}}
	case meeting.OfficerMoved:
		return eventDetails{
			subject: officerByID(m, b.Officer).Person.String(),
			extra:   func() string { return d.formatPosition(officerByID(before(), b.Before).Person.String()) },
		}
	case meeting.OfficerRemoved:
		o := officerByID(before(), b.Officer)
		return eventDetails{subject: o.Person.String(), extra: func() string { return d.T(text.Roles[o.Role]) }}
	case meeting.ClusterHeadsNamed:
		return eventDetails{
			subject: cmp.Or(b.Head.String(), "–"),
			extra:   func() string { return d.formatDeputies(before(), b.Deputies) },
		}

	// Speeches
	case meeting.SpeechQueued:
		return eventDetails{
			subject: b.Speaker,
			extra: func() string {
				return ui.JoinParts(d.formatLabelled(text.Topic, b.Topic), d.formatTimeLimit(b.Seconds))
			},
		}
	case meeting.SpeechAdded:
		return eventDetails{subject: b.Speaker, extra: func() string {
			return ui.JoinParts(d.formatLabelled(text.UnderItem, ui.OrZero(before().Item(b.Item)).Name),
				d.formatLabelled(text.Topic, b.Topic))
		}}
	case meeting.SpeechChanged:
		return eventDetails{subject: b.Speaker, extra: func() string {
			s := speechByID(before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.Speaker, s.Speaker, b.Speaker),
				d.formatFieldChange(text.Topic, s.Topic, b.Topic),
				d.formatFieldChange(text.ColLimit, d.formatTimeLimit(s.Seconds), d.formatTimeLimit(b.Seconds)))
		}}
	case meeting.SpeechMoved:
		return eventDetails{
			subject: speechByID(m, b.Speech).Speaker,
			extra:   func() string { return d.formatPosition(speechByID(before(), b.Before).Speaker) },
		}
	case meeting.SpeechNoted:
		return eventDetails{
			subject: speechByID(m, b.Speech).Speaker, extra: func() string { return d.formatNote(b.Note) },
		}

	// Elections, nominations and scores
	case meeting.TitleAdded:
		return eventDetails{subject: b.Name, extra: func() string { return text.FormatRule(d, b.Rule) }}
	case meeting.TitleChanged:
		return eventDetails{subject: b.Name, extra: func() string {
			c, old := &ui.Context{Frame: d.Frame, Meeting: before()}, ui.OrZero(before().Title(b.ID)).NewTitle
			if old.Shared != b.Shared {
				return d.T(text.CombinedPaperOrOwn[b.Shared])
			}
			return d.formatFormChanges(ui.Fields(nominations.TitleQuestions(c, old)),
				ui.Fields(nominations.TitleQuestions(c, b.NewTitle)))
		}}
	case meeting.Nominated:
		return eventDetails{subject: m.NomineeName(&meeting.Nominee{NewNominee: b.NewNominee}), extra: func() string {
			return ui.JoinParts(ui.OrZero(before().Title(b.Title)).Name, d.formatLabelled(text.NominatedBy, b.By))
		}}
	case meeting.NominatedAll:
		names := formatNameList(d, text.DetailNames, b.Nominees, func(n meeting.NewNominee) string {
			return m.NomineeName(&meeting.Nominee{NewNominee: n})
		})
		return eventDetails{subject: names, extra: func() string { return ui.OrZero(before().Title(b.Title)).Name }}
	case meeting.NomineeRuled:
		n := ui.OrZero(findOrZero(ui.OrZero(m.Title(b.Title)).Nominees, func(n *meeting.Nominee) bool {
			return n.ID == b.Nominee
		}))
		return eventDetails{
			qualifier: d.T(text.Standings[b.Standing]),
			subject:   m.NomineeName(&n),
			extra: func() string {
				return ui.JoinParts(ui.OrZero(before().Title(b.Title)).Name, d.formatLabelled(text.Reason, b.Reason))
			},
		}
	case meeting.NomineeChanged:
		return eventDetails{subject: m.NomineeName(&meeting.Nominee{NewNominee: b.NewNominee}), extra: func() string {
			title := ui.OrZero(before().Title(b.Title))
			n := ui.OrZero(findOrZero(title.Nominees, func(n *meeting.Nominee) bool { return n.ID == b.ID }))
			return ui.JoinParts(title.Name,
				d.formatFieldChange(text.ColNominee, before().NomineeName(&n),
					before().NomineeName(&meeting.Nominee{NewNominee: b.NewNominee})),
				d.formatFieldChange(text.NominatedBy, n.By, b.By), d.formatFieldChange(text.Reason, n.Reason, b.Reason))
		}}
	case meeting.NomineeRemoved:
		title := ui.OrZero(before().Title(b.Title))
		n := ui.OrZero(findOrZero(title.Nominees, func(n *meeting.Nominee) bool { return n.ID == b.Nominee }))
		return eventDetails{subject: before().NomineeName(&n), extra: func() string { return title.Name }}
	case meeting.NomineesGrouped:
		return eventDetails{subject: b.Group.Name, extra: func() string { return d.formatGroupMembers(before(), b) }}
	case meeting.NominationsClosed:
		return eventDetails{
			subject: ui.OrZero(m.Title(b.Title)).Name,
			extra:   func() string { return d.formatCandidateNames(before().Candidates(before().Title(b.Title))) },
		}
	case meeting.Registered:
		names := formatNameList(d, text.DetailNames, b.Registrations, func(n meeting.NewRegistration) string {
			return m.RegisteredName(&meeting.Registration{NewRegistration: n})
		})
		return eventDetails{subject: names, extra: func() string {
			var titles []string
			for _, n := range b.Registrations {
				titles = append(titles, ui.OrZero(before().Title(n.Title)).Name)
			}
			return strings.Join(slices.Compact(titles), ", ")
		}}
	case meeting.RegistrationRuled:
		r, standing := ui.OrZero(m.Registration(b.Registration)), meeting.Eligible
		if b.Struck {
			standing = meeting.Ineligible
		}
		return eventDetails{
			qualifier: d.T(text.Standings[standing]),
			subject:   m.RegisteredName(&r),
			extra:     func() string { return d.formatLabelled(text.Reason, b.Reason) },
		}
	case meeting.RegistrationRemoved:
		r := ui.OrZero(before().Registration(b.Registration))
		return eventDetails{subject: before().RegisteredName(&r)}
	case meeting.CriteriaSet:
		names := formatNameList(d, text.DetailCriteria, b.Criteria, func(x meeting.Criterion) string { return x.Name })
		return eventDetails{subject: names, extra: func() string {
			return d.formatFieldChange(text.CriteriaSection, ui.JoinNames(before().Criteria, d.formatCriterion),
				ui.JoinNames(b.Criteria, d.formatCriterion))
		}}
	case meeting.ScoresEntered:
		return eventDetails{subject: d.formatMemberNames(scoredMemberIDs(b.Scores)), extra: func() string {
			return ui.JoinNames(b.Scores, func(s meeting.Score) string { return d.formatScoreChange(before(), s) })
		}}

	// Votes
	case meeting.RoundOpened:
		return d.roundOpenedDetails(b, before)
	case meeting.RoundOpenedSecond:
		return d.roundOpenedDetails(meeting.RoundOpened(b), before)
	case meeting.RoundOpenedFirst:
		opened := meeting.RoundOpened{ID: b.ID, Title: b.Title, Question: b.Question, Rule: b.Rule, Written: b.Written}
		return d.roundOpenedDetails(opened, before)
	case meeting.MotionSubmitted:
		return eventDetails{subject: cmp.Or(b.Question, "–"), extra: func() string {
			return ui.JoinParts(ui.OrZero(before().Item(b.Item)).Name, d.formatLabelled(text.MovedBy, b.Mover),
				d.formatLabelled(text.SecondedBy, b.Seconder))
		}}
	case meeting.MotionDivided:
		return eventDetails{
			subject: d.roundName(b.Round), extra: func() string { return d.formatLabelled(text.DivideBy, b.By) },
		}
	case meeting.PapersIssued:
		return eventDetails{subject: d.ballotPaperName(b.Round), extra: func() string {
			r := before().Round(b.Round)
			issued := d.formatIssued(r, tally.Papers(b.Issued), b.Votes)
			if r != nil && r.Issued != nil {
				return d.formatOldAndNew(d.formatIssued(r, tally.Papers(*r.Issued), r.IssuedVotes), issued)
			}
			return issued
		}}
	case meeting.PaperHanded:
		return eventDetails{subject: people.MemberName(m, b.Unit), extra: func() string { return d.roundName(b.Round) }}
	case meeting.PaperSealed:
		return eventDetails{
			qualifier:   d.pileQualifier(b.Pile),
			paperNumber: d.enteredPaperNumber(s, b.Round, false),
			subject:     d.ballotPaperName(b.Round),
			extra: func() string {
				return d.formatMarks(before(), b.Round, b.Reading(), b.Pile...)
			},
		}
	case meeting.PaperMended:
		return eventDetails{paperNumber: b.Paper, subject: d.ballotPaperName(b.Round), extra: func() string {
			p := findOrZero(ui.OrZero(before().Pile(before().Round(b.Round))).Papers, func(p meeting.Paper) bool {
				return p.Number == b.Paper
			})
			old := d.formatMarks(before(), b.Round, p.Reading())
			marks := d.formatMarks(before(), b.Round, b.Reading())
			if old != marks {
				marks = d.formatOldAndNew(old, marks)
			}
			return ui.JoinParts(marks, d.formatLabelled(text.Reason, b.Reason))
		}}
	case meeting.RecountBegun:
		return eventDetails{
			subject: d.roundName(b.Round),
			extra:   func() string { return d.formatLabelled(text.RecountTeller, b.Teller) },
		}
	case meeting.PaperRecounted:
		return eventDetails{
			qualifier:   d.pileQualifier(b.Pile),
			paperNumber: d.enteredPaperNumber(s, b.Round, true),
			subject:     d.roundName(b.Round),
			extra:       func() string { return d.formatMarks(before(), b.Round, b.Reading(), b.Pile...) },
		}
	case meeting.DifferenceSettled:
		return eventDetails{paperNumber: b.Paper, subject: d.roundName(b.Round), extra: func() string {
			marks := d.formatMarks(before(), b.Round, b.Reading())
			if b.Absent {
				marks = d.T(text.DifferNone)
			}
			return ui.JoinParts(marks, d.formatLabelled(text.Reason, b.Reason))
		}}
	case meeting.TotalsEntered:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string { return d.formatTotals(before(), b) }}
	case meeting.CardVoted, meeting.RestCalculated, meeting.PollTotalled, meeting.PollDemanded,
		meeting.InterestedCounted:
		return d.pollDetails(b)
	case meeting.VoteCast:
		return eventDetails{
			subject: people.MemberName(m, b.Unit),
			extra:   func() string { return d.formatMarks(before(), b.Round, meeting.Reading{Marks: b.Marks}) },
		}
	case meeting.AnswerGiven:
		return eventDetails{
			qualifier: d.T(text.Answers[b.Mark]),
			subject:   people.MemberName(m, b.Unit),
			extra:     func() string { return candidateName(before(), b.Round, b.Candidate) },
		}
	case meeting.ConsensusAsked:
		answers := map[bool]lang.Text{true: text.AskYes, false: text.AskNo}
		if ui.OrZero(m.Round(b.Round)).Method == meeting.ShowOfHands {
			answers = text.MostHands
		}
		return eventDetails{qualifier: d.T(answers[b.Agreed]), subject: d.roundName(b.Round)}
	case meeting.CastingVoteGiven:
		label := text.CastingAgainst
		if b.Agreed {
			label = text.CastingFor
		}
		return eventDetails{qualifier: d.T(label), subject: d.roundName(b.Round)}
	case meeting.MotionLeft:
		return eventDetails{
			qualifier: d.T(text.RoundStates[b.State]),
			subject:   d.roundName(b.Round),
			extra:     func() string { return d.formatLabelled(text.MotionUntil, b.Until) },
		}
	case meeting.MotionCorrected:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			var changes []string
			for _, t := range b.Texts {
				changes = append(changes, d.formatFieldChange(text.Question, t.Was, t.Now))
			}
			return ui.JoinParts(changes...)
		}}
	case meeting.MoversCorrected:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			r := ui.OrZero(before().Round(b.Round))
			return ui.JoinParts(d.formatFieldChange(text.MovedBy, r.Mover, b.Mover),
				d.formatFieldChange(text.SecondedBy, r.Seconder, b.Seconder))
		}}
	case meeting.RoundDeclared:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			return ui.JoinParts(countview.OutcomeText(d.Frame, before(), before().Round(b.Round), b.Verdict),
				d.formatLabelled(text.ChairReason, b.Reason))
		}}
	case meeting.ResultStated:
		return d.statedResultDetails(b)
	case meeting.SecondingNoted:
		return d.secondingDetails(b)
	case meeting.WinnersDropped:
		return eventDetails{subject: ui.JoinNames(b.Nominees, d.listedNomineeName)}
	case meeting.VerbChosen:
		return eventDetails{qualifier: b.Verb, subject: ui.OrZero(m.Title(b.Title)).Name}
	case meeting.SeatDeclined:
		title := ui.OrZero(m.Title(ui.OrZero(m.Round(b.Round)).Title))
		nominee := findOrZero(title.Nominees, func(n *meeting.Nominee) bool { return n.ID == b.Nominee })
		return eventDetails{subject: d.m.NomineeName(new(ui.OrZero(nominee))), extra: func() string {
			return ui.JoinParts(d.roundName(b.Round), d.formatLabelled(text.DeclineThen, d.T(text.Successions[b.Then])),
				candidateName(before(), b.Round, b.Next))
		}}
	case meeting.LevelsDecided:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			return ui.JoinParts(paper.DecidedLevels(before().Round(b.Round), b),
				d.formatLabelled(text.Reason, b.Reason))
		}}
	case meeting.LotDrawn:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			return ui.JoinParts(strings.Join(b.Among, "; "), d.formatLabelled(text.LotName, b.Drawn),
				d.formatLabelled(text.LotBy, b.By), d.formatLabelled(text.SettleWitness, b.Witnesses))
		}}
	case meeting.RoundSettled:
		return eventDetails{subject: d.roundName(b.Round), extra: func() string {
			return ui.JoinParts(d.T(text.Ways[b.Way]),
				ui.JoinNames(b.Chosen, func(id meeting.ID) string { return candidateName(before(), b.Round, id) }),
				d.formatLabelled(text.Reason, b.Reason), d.formatLabelled(text.SettleWitness, b.Witnesses))
		}}

	// Decisions, the pledge and follow-up actions
	case meeting.DecisionChanged:
		return eventDetails{
			subject: b.Text,
			extra: func() string {
				return d.formatLabelled(text.DetailPrevious, ui.OrZero(before().Decision(b.Decision)).Text)
			},
		}
	case meeting.HeadsAnnounced:
		return eventDetails{
			subject: b.Head.String(), extra: func() string { return d.formatAnnouncedHeads(before(), b.Heads) },
		}
	case meeting.HeadsAnnouncedFirst:
		return eventDetails{
			subject: b.Head.String(), extra: func() string { return d.formatAnnouncedHeads(before(), b.Heads) },
		}
	case meeting.PledgeSigned:
		return eventDetails{
			subject: d.formatMemberNames(b.Units),
			extra:   func() string { return d.formatLabelled(text.PledgeBy, b.By) },
		}
	case meeting.PledgeGiven:
		return eventDetails{subject: b.Text, extra: func() string { return d.formatDirective(b.NewDirective) }}
	case meeting.DirectiveGiven:
		return eventDetails{
			subject: b.Text,
			extra: func() string {
				return ui.JoinParts(d.formatDirective(b.NewDirective), d.formatLabelled(text.ActionHelpers, b.With))
			},
		}
	case meeting.DirectiveChanged:
		return eventDetails{subject: b.Text, extra: func() string {
			old := directiveByID(before(), b.ID)
			return ui.JoinParts(d.formatFieldChange(text.DirectiveText, old.Text, b.Text),
				d.formatFieldChange(text.DirectiveBy, old.By, b.By),
				d.formatFieldChange(text.DirectiveOwner, old.Owner, b.Owner),
				d.formatFieldChange(text.ActionHelpers, old.With, b.With),
				d.formatFieldChange(text.DirectiveDue, text.FormatISODate(d.Locale, old.Due),
					text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.TaskGiven:
		return eventDetails{subject: d.decisionText(b.Decision), extra: func() string {
			return ui.JoinParts(d.formatLabelled(text.DirectiveOwner, b.Owner),
				d.formatLabelled(text.ActionHelpers, b.With),
				d.formatLabelled(text.DirectiveDue, text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.DirectiveDone:
		label := text.ActionNotDone
		if b.Done {
			label = text.ActionDone
		}
		return eventDetails{qualifier: d.T(label), subject: directiveByID(m, b.Directive).Text}
	case meeting.FollowUpsCarried:
		return eventDetails{
			subject: formatNameList(d, text.DetailActions, b.FollowUps, func(f meeting.CarriedFollowUp) string {
				return f.Text
			}),
		}
	}
	return eventDetails{
		subject: d.defaultSubject(s.Body),
		extra:   func() string { return d.formatLabelled(text.Reason, stringField(s.Body, "Reason")) },
	}
}
