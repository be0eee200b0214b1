package history

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// account is what an event tells besides the name of its kind, which stands in package text.
type account struct {
	of    uint64        // the number of the event that it takes back, does again or sets right
	how   string        // what kind of change it was, where the name does not tell
	paper int           // the number of the paper that it entered or changed
	about string        // what it was about; empty where the name says all, or the thing is gone
	says  func() string // all else: the new value and the old one, a reason, a list
}

// account has a row for each kind of event that tells more than what it was about and the reason. Things are found in m; what the
// event changed or removed, in the meeting as it was. says is left for later: the key that undoes names the last action after
// each event, and needs no more than what it was about.
func (d describer) account(s meeting.Step) account {
	m, was := d.m, d.before
	switch b := s.Body.(type) {
	// The meeting and its record
	case meeting.Created:
		return account{about: b.Info.Title, says: func() string {
			if len(b.Titles) == 0 {
				return d.T(text.DetailPlain, len(b.Units), len(b.Items))
			}
			return d.T(text.DetailSetup, len(b.Units), len(b.Items), len(b.Titles))
		}}
	case meeting.InfoChanged:
		return account{says: func() string {
			return ui.JoinParts(d.fields(ui.Fields(setup.DetailQuestions(d.Frame, was().Info, b.Info.Start)),
				ui.Fields(setup.DetailQuestions(d.Frame, b.Info, b.Info.Start))),
				d.fields(ui.Fields(minutes.DetailQuestions(d.Frame, was().Info)),
					ui.Fields(minutes.DetailQuestions(d.Frame, b.Info))),
				d.labelled(text.Reason, b.Reason),
				d.labelled(text.AgendaName, ui.JoinNames(b.Items, func(n meeting.NewItem) string { return n.Name })))
		}}
	case meeting.Undone:
		return account{of: b.Seq}
	case meeting.UndoneAlone:
		return account{of: b.Seq}
	case meeting.Redone:
		return account{of: b.Seq}
	case meeting.Retimed:
		return account{of: b.Seq, says: func() string {
			it := first(was().Actions(), func(s meeting.Step) bool { return s.Event.Seq == b.Seq })
			return d.turned(d.FormatTime(it.Event.Occurred), d.FormatTime(b.Occurred))
		}}
	case meeting.PhrasesSet:
		return account{
			about: d.T(text.DetailPhrases, len(b.Phrases)), says: func() string { return d.phrases(was(), b) },
		}
	case meeting.Amended:
		return account{
			about: d.note(b.Text),
			says: func() string {
				return ui.JoinParts(d.labelled(text.Reason, d.note(b.Reason)), d.labelled(text.AmendBy, b.By))
			},
		}
	case meeting.LetterheadAmended:
		return account{about: d.note(b.Reason), says: func() string {
			is := was().Info
			is.Letterhead = b.Letterhead
			return ui.JoinParts(d.fields(ui.Fields(setup.LetterheadQuestions(d.Frame, was().Info)),
				ui.Fields(setup.LetterheadQuestions(d.Frame, is))),
				d.labelled(text.AmendBy, b.By))
		}}
	case meeting.PhrasesAmended:
		return account{
			about: d.note(b.Reason),
			says: func() string {
				return ui.JoinParts(d.T(text.DetailPhrases, len(b.Phrases)), d.labelled(text.AmendBy, b.By))
			},
		}

	// The agenda
	case meeting.ItemBegun:
		about := ui.OrZero(m.Item(b.Item)).Name
		if now := was().RunningItem(); now != nil { // beginning an item ends the one before: taking it back lets that go on
			about = d.T(text.DetailEnds, about, now.Name)
		}
		return account{about: about}
	case meeting.ItemNoted:
		return account{about: ui.OrZero(m.Item(b.Item)).Name, says: func() string { return d.note(b.Note) }}
	case meeting.AgendaPlanned:
		return account{about: strings.Join(ui.Labels(b.Items, func(n meeting.NewItem) string { return n.Name }), "; ")}
	case meeting.ItemMoved:
		return account{
			about: ui.OrZero(m.Item(b.Item)).Name,
			says:  func() string { return d.place(ui.OrZero(was().Item(b.Before)).Name) },
		}
	case meeting.ItemInserted:
		return account{about: b.Name, says: func() string {
			return ui.JoinParts(d.T(text.Minutes, b.Minutes), d.labelled(text.Who, b.Who),
				d.place(ui.OrZero(was().Item(b.Before)).Name))
		}}
	case meeting.ItemChanged:
		return account{about: b.Name, says: func() string {
			it := ui.OrZero(was().Item(b.ID))
			return ui.JoinParts(d.changed(text.ItemNameLabel, it.Name, b.Name), d.changed(text.Who, it.Who, b.Who),
				d.changed(text.PlannedMinutes, strconv.Itoa(it.Minutes), strconv.Itoa(b.Minutes)),
				d.changed(text.ItemPart, d.T(it.Part.Name()), d.T(b.Part.Name())))
		}}

	// Units, guests and officers
	case meeting.UnitAdded:
		return account{
			about: b.Name,
			says: func() string {
				return ui.JoinParts(b.Representative.String(), d.labelled(text.Formerly, b.Formerly))
			},
		}
	case meeting.UnitChanged:
		return account{about: b.Name, says: func() string {
			u := ui.OrZero(was().Unit(b.ID))
			return ui.JoinParts(d.changed(text.UnitNameLabel, u.Name, b.Name),
				d.changed(text.ColAttendee, u.Representative.String(), b.Representative.String()),
				d.changed(text.Formerly, u.Formerly, b.Formerly))
		}}
	case meeting.RosterTaken:
		names := listed(d, text.DetailMembers, b.Units, func(u meeting.RosterUnit) string { return u.Name })
		return account{about: names, says: func() string { return d.roster(was(), b) }}
	case meeting.UnitsMarked:
		return account{
			how:   d.T(text.Statuses[b.Status]),
			about: d.units(b.Units),
			says:  func() string { return d.statuses(was(), b) },
		}
	case meeting.MembershipChanged:
		return account{
			how:   d.T(text.Passages[b.How]),
			about: cmp.Or(b.Name, people.MemberName(m, b.Unit)),
			says: func() string {
				return ui.JoinParts(b.Representative.String(), d.labelled(text.Reason, b.Reason))
			},
		}
	case meeting.InterestDeclared:
		how := map[bool]lang.Text{false: text.InterestStays, true: text.InterestLeaves}[b.Leaves]
		if b.Over {
			how = text.InterestOver
		}
		return account{
			about: people.MemberName(m, b.Unit),
			says:  func() string { return ui.JoinParts(ui.OrZero(m.Item(b.Item)).Name, d.T(how), b.Nature) },
		}
	case meeting.StayCorrected:
		return account{
			about: people.MemberName(m, b.Unit), says: func() string { return d.stay(was().Unit(b.Unit), b) },
		}
	case meeting.SubstituteNamed:
		return account{about: people.MemberName(m, b.Unit), says: func() string {
			if b.Person.IsZero() {
				return d.T(text.SubstituteGone)
			}
			return ui.JoinParts(b.Person.String(), d.labelled(text.Authority, b.Authority))
		}}
	case meeting.GuestAdded:
		return account{
			about: b.Person.String(), says: func() string { return d.place(guest(was(), b.Before).Person.String()) },
		}
	case meeting.GuestChanged:
		return account{
			about: b.Person.String(),
			says:  func() string { return d.labelled(text.DetailPrevious, guest(was(), b.ID).Person.String()) },
		}
	case meeting.GuestMoved:
		return account{
			about: guest(m, b.Guest).Person.String(),
			says:  func() string { return d.place(guest(was(), b.Before).Person.String()) },
		}
	case meeting.ChairTaken:
		return account{about: b.Who}
	case meeting.OfficerAdded:
		return account{about: b.Person.String(), says: func() string { return d.T(text.Roles[b.Role]) }}
	case meeting.OfficerChanged:
		return account{about: b.Person.String(), says: func() string {
			o := officer(was(), b.ID)
			return ui.JoinParts(d.changed(text.ColPerson, o.Person.String(), b.Person.String()),
				d.changed(text.Role, d.T(text.Roles[o.Role]), d.T(text.Roles[b.Role])))
		}}
	case meeting.OfficerMoved:
		return account{
			about: officer(m, b.Officer).Person.String(),
			says:  func() string { return d.place(officer(was(), b.Before).Person.String()) },
		}
	case meeting.OfficerRemoved:
		o := officer(was(), b.Officer)
		return account{about: o.Person.String(), says: func() string { return d.T(text.Roles[o.Role]) }}
	case meeting.ClusterHeadsNamed:
		return account{
			about: cmp.Or(b.Head.String(), "–"), says: func() string { return d.deputies(was(), b.Deputies) },
		}

	// Speeches
	case meeting.SpeechQueued:
		return account{
			about: b.Speaker,
			says:  func() string { return ui.JoinParts(d.labelled(text.Topic, b.Topic), d.limit(b.Seconds)) },
		}
	case meeting.SpeechChanged:
		return account{about: b.Speaker, says: func() string {
			s := speech(was(), b.ID)
			return ui.JoinParts(d.changed(text.Speaker, s.Speaker, b.Speaker), d.changed(text.Topic, s.Topic, b.Topic),
				d.changed(text.ColLimit, d.limit(s.Seconds), d.limit(b.Seconds)))
		}}
	case meeting.SpeechMoved:
		return account{
			about: speech(m, b.Speech).Speaker, says: func() string { return d.place(speech(was(), b.Before).Speaker) },
		}
	case meeting.SpeechNoted:
		return account{about: speech(m, b.Speech).Speaker, says: func() string { return d.note(b.Note) }}

	// Titles, nominations and scores
	case meeting.TitleAdded:
		return account{about: b.Name, says: func() string { return text.FormatRule(d, b.Rule) }}
	case meeting.TitleChanged:
		return account{about: b.Name, says: func() string {
			c, old := &ui.Context{Frame: d.Frame, Meeting: was()}, ui.OrZero(was().Title(b.ID)).NewTitle
			if old.Shared != b.Shared {
				return d.T(text.CombinedPaperOrOwn[b.Shared])
			}
			return d.fields(ui.Fields(nominations.TitleQuestions(c, old)),
				ui.Fields(nominations.TitleQuestions(c, b.NewTitle)))
		}}
	case meeting.Nominated:
		return account{about: m.NomineeName(&meeting.Nominee{NewNominee: b.NewNominee}), says: func() string {
			return ui.JoinParts(ui.OrZero(was().Title(b.Title)).Name, d.labelled(text.NominatedBy, b.By))
		}}
	case meeting.NominatedAll:
		names := listed(d, text.DetailNames, b.Nominees, func(n meeting.NewNominee) string {
			return m.NomineeName(&meeting.Nominee{NewNominee: n})
		})
		return account{about: names, says: func() string { return ui.OrZero(was().Title(b.Title)).Name }}
	case meeting.NomineeRuled:
		n := ui.OrZero(first(ui.OrZero(m.Title(b.Title)).Nominees, func(n *meeting.Nominee) bool {
			return n.ID == b.Nominee
		}))
		return account{how: d.T(text.Standings[b.Standing]), about: m.NomineeName(&n), says: func() string {
			return ui.JoinParts(ui.OrZero(was().Title(b.Title)).Name, d.labelled(text.Reason, b.Reason))
		}}
	case meeting.NomineeChanged:
		return account{about: m.NomineeName(&meeting.Nominee{NewNominee: b.NewNominee}), says: func() string {
			title := ui.OrZero(was().Title(b.Title))
			n := ui.OrZero(first(title.Nominees, func(n *meeting.Nominee) bool { return n.ID == b.ID }))
			return ui.JoinParts(title.Name,
				d.changed(text.ColNominee, was().NomineeName(&n),
					was().NomineeName(&meeting.Nominee{NewNominee: b.NewNominee})),
				d.changed(text.NominatedBy, n.By, b.By), d.changed(text.Reason, n.Reason, b.Reason))
		}}
	case meeting.NomineeRemoved:
		title := ui.OrZero(was().Title(b.Title))
		n := ui.OrZero(first(title.Nominees, func(n *meeting.Nominee) bool { return n.ID == b.Nominee }))
		return account{about: was().NomineeName(&n), says: func() string { return title.Name }}
	case meeting.NominationsClosed:
		return account{
			about: ui.OrZero(m.Title(b.Title)).Name,
			says:  func() string { return d.candidates(was().Candidates(was().Title(b.Title))) },
		}
	case meeting.Registered:
		names := listed(d, text.DetailNames, b.Registrations, func(n meeting.NewRegistration) string {
			return m.RegisteredName(&meeting.Registration{NewRegistration: n})
		})
		return account{about: names, says: func() string {
			var titles []string
			for _, n := range b.Registrations {
				titles = append(titles, ui.OrZero(was().Title(n.Title)).Name)
			}
			return strings.Join(slices.Compact(titles), ", ")
		}}
	case meeting.RegistrationRuled:
		r, standing := ui.OrZero(m.Registration(b.Registration)), meeting.Eligible
		if b.Struck {
			standing = meeting.Ineligible
		}
		return account{
			how:   d.T(text.Standings[standing]),
			about: m.RegisteredName(&r),
			says:  func() string { return d.labelled(text.Reason, b.Reason) },
		}
	case meeting.RegistrationRemoved:
		r := ui.OrZero(was().Registration(b.Registration))
		return account{about: was().RegisteredName(&r)}
	case meeting.CriteriaSet:
		names := listed(d, text.DetailCriteria, b.Criteria, func(x meeting.Criterion) string { return x.Name })
		return account{about: names, says: func() string {
			return d.changed(text.CriteriaSection, ui.JoinNames(was().Criteria, d.criterion),
				ui.JoinNames(b.Criteria, d.criterion))
		}}
	case meeting.ScoresEntered:
		return account{about: d.units(scored(b.Scores)), says: func() string {
			return ui.JoinNames(b.Scores, func(s meeting.Score) string { return d.score(was(), s) })
		}}

	// Votes
	case meeting.RoundOpened:
		return d.opened(b, was)
	case meeting.RoundOpenedSecond:
		return d.opened(meeting.RoundOpened(b), was)
	case meeting.RoundOpenedFirst:
		return d.opened(meeting.RoundOpened{
			ID: b.ID, Title: b.Title, Question: b.Question, Rule: b.Rule, Written: b.Written,
		},
			was)
	case meeting.MotionSubmitted:
		return account{about: cmp.Or(b.Question, "–"), says: func() string {
			return ui.JoinParts(ui.OrZero(was().Item(b.Item)).Name, d.labelled(text.MovedBy, b.Mover),
				d.labelled(text.SecondedBy, b.Seconder))
		}}
	case meeting.MotionDivided:
		return account{about: d.round(b.Round), says: func() string { return d.labelled(text.DivideBy, b.By) }}
	case meeting.PapersIssued:
		return account{about: d.pile(b.Round), says: func() string {
			if r := was().Round(b.Round); r != nil && r.Issued != nil {
				return d.turned(strconv.Itoa(*r.Issued), strconv.Itoa(b.Issued))
			}
			return strconv.Itoa(b.Issued)
		}}
	case meeting.PaperHanded:
		return account{about: people.MemberName(m, b.Unit), says: func() string { return d.round(b.Round) }}
	case meeting.PaperSealed:
		return account{paper: d.entered(s, b.Round, false), about: d.pile(b.Round), says: func() string {
			return d.marks(was(), b.Round, b.Marks, b.Spoiled)
		}}
	case meeting.PaperMended:
		return account{paper: b.Paper, about: d.pile(b.Round), says: func() string {
			p := first(ui.OrZero(was().Pile(was().Round(b.Round))).Papers, func(p meeting.Paper) bool {
				return p.Number == b.Paper
			})
			old, marks := d.marks(was(), b.Round, p.Marks, p.Spoiled), d.marks(was(), b.Round, b.Marks, b.Spoiled)
			if old != marks {
				marks = d.turned(old, marks)
			}
			return ui.JoinParts(marks, d.labelled(text.Reason, b.Reason))
		}}
	case meeting.RecountBegun:
		return account{about: d.round(b.Round), says: func() string { return d.labelled(text.RecountTeller, b.Teller) }}
	case meeting.PaperRecounted:
		return account{
			paper: d.entered(s, b.Round, true),
			about: d.round(b.Round),
			says:  func() string { return d.marks(was(), b.Round, b.Marks, b.Spoiled) },
		}
	case meeting.DifferenceSettled:
		return account{paper: b.Paper, about: d.round(b.Round), says: func() string {
			marks := d.marks(was(), b.Round, b.Marks, b.Spoiled)
			if b.Absent {
				marks = d.T(text.DifferNone)
			}
			return ui.JoinParts(marks, d.labelled(text.Reason, b.Reason))
		}}
	case meeting.TotalsEntered:
		return account{about: d.round(b.Round), says: func() string { return d.totals(was(), b) }}
	case meeting.VoteCast:
		return account{
			about: people.MemberName(m, b.Unit), says: func() string { return d.marks(was(), b.Round, b.Marks, "") },
		}
	case meeting.AnswerGiven:
		return account{
			how:   d.T(text.Answers[b.Mark]),
			about: people.MemberName(m, b.Unit),
			says:  func() string { return candidate(was(), b.Round, b.Candidate) },
		}
	case meeting.ConsensusAsked:
		answers := map[bool]lang.Text{true: text.AskYes, false: text.AskNo}
		if ui.OrZero(m.Round(b.Round)).Method == meeting.ShowOfHands {
			answers = text.MostHands
		}
		return account{how: d.T(answers[b.Agreed]), about: d.round(b.Round)}
	case meeting.CastingVoteGiven:
		how := text.CastingAgainst
		if b.Agreed {
			how = text.CastingFor
		}
		return account{how: d.T(how), about: d.round(b.Round)}
	case meeting.MotionLeft:
		return account{
			how:   d.T(text.RoundStates[b.State]),
			about: d.round(b.Round),
			says:  func() string { return d.labelled(text.MotionUntil, b.Until) },
		}
	case meeting.MoversCorrected:
		return account{about: d.round(b.Round), says: func() string {
			r := ui.OrZero(was().Round(b.Round))
			return ui.JoinParts(d.changed(text.MovedBy, r.Mover, b.Mover),
				d.changed(text.SecondedBy, r.Seconder, b.Seconder))
		}}
	case meeting.RoundDeclared:
		return account{about: d.round(b.Round), says: func() string {
			return ui.JoinParts(countview.OutcomeText(d.Frame, was(), was().Round(b.Round), b.Verdict),
				d.labelled(text.ChairReason, b.Reason))
		}}
	case meeting.SeatDeclined:
		who := first(ui.OrZero(d.m.Title(ui.OrZero(d.m.Round(b.Round)).Title)).Nominees, func(n *meeting.Nominee) bool {
			return n.ID == b.Nominee
		})
		return account{about: d.m.NomineeName(new(ui.OrZero(who))), says: func() string {
			return ui.JoinParts(d.round(b.Round), d.labelled(text.DeclineThen, d.T(text.Successions[b.Then])),
				candidate(was(), b.Round, b.Next))
		}}
	case meeting.RoundSettled:
		return account{about: d.round(b.Round), says: func() string {
			return ui.JoinParts(d.T(text.Ways[b.Way]),
				ui.JoinNames(b.Chosen, func(id meeting.ID) string { return candidate(was(), b.Round, id) }),
				d.labelled(text.Reason, b.Reason), d.labelled(text.SettleWitness, b.Witnesses))
		}}

	// Decisions, the pledge and what is to be followed up
	case meeting.DecisionChanged:
		return account{
			about: b.Text,
			says:  func() string { return d.labelled(text.DetailPrevious, ui.OrZero(was().Decision(b.Decision)).Text) },
		}
	case meeting.HeadsAnnounced:
		return account{about: b.Head.String(), says: func() string { return d.announced(was(), b.Heads) }}
	case meeting.HeadsAnnouncedFirst:
		return account{about: b.Head.String(), says: func() string { return d.announced(was(), b.Heads) }}
	case meeting.PledgeSigned:
		return account{about: d.units(b.Units), says: func() string { return d.labelled(text.PledgeBy, b.By) }}
	case meeting.PledgeGiven:
		return account{about: b.Text, says: func() string { return d.task(b.NewDirective) }}
	case meeting.DirectiveGiven:
		return account{
			about: b.Text,
			says: func() string {
				return ui.JoinParts(d.task(b.NewDirective), d.labelled(text.ActionHelpers, b.With))
			},
		}
	case meeting.DirectiveChanged:
		return account{about: b.Text, says: func() string {
			old := directive(was(), b.ID)
			return ui.JoinParts(d.changed(text.DirectiveText, old.Text, b.Text),
				d.changed(text.DirectiveBy, old.By, b.By),
				d.changed(text.DirectiveOwner, old.Owner, b.Owner), d.changed(text.ActionHelpers, old.With, b.With),
				d.changed(text.DirectiveDue, text.FormatISODate(d.Locale, old.Due),
					text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.TaskGiven:
		return account{about: d.decision(b.Decision), says: func() string {
			return ui.JoinParts(d.labelled(text.DirectiveOwner, b.Owner), d.labelled(text.ActionHelpers, b.With),
				d.labelled(text.DirectiveDue, text.FormatISODate(d.Locale, b.Due)))
		}}
	case meeting.DirectiveDone:
		how := text.ActionNotDone
		if b.Done {
			how = text.ActionDone
		}
		return account{how: d.T(how), about: directive(m, b.Directive).Text}
	case meeting.FollowUpsCarried:
		return account{
			about: listed(d, text.DetailActions, b.FollowUps, func(f meeting.CarriedFollowUp) string { return f.Text }),
		}
	}
	return account{
		about: d.subject(s.Body), says: func() string { return d.labelled(text.Reason, value(s.Body, "Reason")) },
	}
}
