package meeting

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// generator draws random payloads for a meeting. They mostly refer to existing
// entities, so that many are valid.
type generator struct {
	t *rapid.T
	r *harness
}

// upTo returns a number from 0 to limit inclusive.
func (d generator) upTo(limit int) int { return rapid.IntRange(0, limit).Draw(d.t, "n") }

// pickID returns one of ids, or an unknown ID.
func (d generator) pickID(ids []ID) ID {
	return rapid.SampledFrom(append(ids, "nobody")).Draw(d.t, "id")
}

func (d generator) text() string {
	return rapid.SampledFrom([]string{"", "một", "hai", "Hoà Bình", "hòa bình"}).Draw(d.t, "text")
}

func (d generator) coinFlip() bool { return rapid.Bool().Draw(d.t, "yes") }

func (d generator) unit() ID     { return d.pickID(idsOf(d.r.m.Units)) }
func (d generator) guest() ID    { return d.pickID(idsOf(d.r.m.Guests)) }
func (d generator) officer() ID  { return d.pickID(idsOf(d.r.m.Officers)) }
func (d generator) item() ID     { return d.pickID(idsOf(d.r.m.Items)) }
func (d generator) speech() ID   { return d.pickID(idsOf(d.r.m.Speeches)) }
func (d generator) election() ID { return d.pickID(idsOf(d.r.m.Elections)) }
func (d generator) round() ID    { return d.pickID(idsOf(d.r.m.Rounds)) }
func (d generator) decision() ID { return d.pickID(idsOf(d.r.m.Decisions)) }
func (d generator) action() ID   { return d.pickID(idsOf(d.r.m.Actions)) }

func (d generator) nominee(election ID) ID {
	if e := d.r.m.Election(election); e != nil {
		return d.pickID(idsOf(e.Nominees))
	}
	return "nobody"
}

// idOrEmpty returns id one time in three, and "" otherwise.
func (d generator) idOrEmpty(id ID) ID { return []ID{"", "", id}[d.upTo(2)] }

func (d generator) person() Person { return Person{Name: d.text(), Office: d.text()} }

func (d generator) rule() Rule {
	r := newRule(methods[d.upTo(4)], d.upTo(3))
	if r.Method.Secret() && d.upTo(2) == 0 {
		presets, seats := BallotTypeRulePresets(lang.Vietnamese), r.Quota
		r.Rule = presets[d.upTo(len(presets)-1)].Rule.Rule
		r.Quota = cmp.Or(r.Quota, seats)
	}
	r.Recuse, r.Sealed = !r.Method.Secret() && d.coinFlip(), r.Method.Secret() && d.coinFlip()
	if d.coinFlip() {
		r.Ties = []Way{ways[d.upTo(5)]}
	}
	return r
}

// likelyOpenRound returns the ID of a vote, usually an open one so that counts
// make progress.
func (d generator) likelyOpenRound() ID {
	if open := d.r.m.OpenRounds(); len(open) > 0 && d.upTo(4) > 0 {
		return open[d.upTo(len(open)-1)].ID
	}
	return d.round()
}

func (d generator) marks(round ID) tally.Marks {
	var ms tally.Marks
	if r := d.r.m.Round(round); r != nil {
		choices := r.Choices()
		for range r.Candidates {
			if r.Rule.Paper != "" && len(choices) > 0 {
				ms = append(ms, choices[d.upTo(len(choices)-1)].Mark)
			} else {
				ms = append(ms, tally.Mark(d.upTo(3)))
			}
		}
	}
	return ms
}

// totals returns totals for a vote that usually add up.
func (d generator) totals(round ID) tally.Totals {
	r := d.r.m.Round(round)
	if r == nil {
		return tally.Totals{}
	}
	asked := d.upTo(6)
	t := tally.Totals{Returned: asked, Valid: asked}
	for _, c := range r.Candidates {
		agree, recused := min(d.upTo(6), asked), r.Recusals(c)
		t.Names = append(t.Names, tally.Votes{Agree: agree, Disagree: asked - agree - recused, Recused: recused})
	}
	return t
}

func idsOf[T identified](list []T) []ID {
	out := make([]ID, len(list))
	for i, x := range list {
		out[i] = x.id()
	}
	return out
}

// declaration returns a payload that declares a vote, usually an open one.
func (d generator) declaration() RoundDeclared {
	if r := d.r.m.Round(d.likelyOpenRound()); r != nil {
		if b, err := d.r.m.Declare(r, d.text()); err == nil {
			return b
		}
	}
	return RoundDeclared{Round: d.round(), Calculator: 1, Decision: d.decision()}
}

// lot returns a payload that records a lot, usually one that a count waits for.
func (d generator) lot() Body {
	b := exclusionLot(d.likelyOpenRound(), "A", "A", d.text())
	if r := d.r.m.Round(b.Round); r != nil {
		v, _ := r.Count() // a count that fails waits for no lot
		if draw := r.PendingDraw(v); draw != nil {
			b.Draw, b.Drawn = *draw, draw.Among[d.upTo(len(draw.Among)-1)]
		}
	}
	return b
}

// outline returns an outline with one random change, which may be invalid.
func (d generator) outline() Body {
	m := d.r.m
	it := m.Item(d.item())
	switch change := d.upTo(4); {
	case it == nil:
		b := m.CurrentOutlinePayload()
		b.Unnumbered = d.coinFlip()
		return b
	case change == 0:
		return m.OutdentItem(it)
	case change == 1:
		return m.RelabelItem(it, []string{"", "0.", "2.", "a)", "IV."}[d.upTo(4)])
	}
	return m.IndentItem(it)
}

// minutesEdit returns an edit that writes, deletes or omits one entry, and
// usually places it.
func (d generator) minutesEdit() Body {
	keys := []EntryKey{
		TypedTextKey("t1"), TypedTextKey("t2"), NoteKey(d.item()), VoteKey(d.round()), ActionKey(d.action()),
		HeadingKey(ItemSection(d.item())), HeadingKey(HeadSection), "head/attendance", "other/not-reached",
	}
	sections := []SectionID{ItemSection(d.item()), HeadSection, ConclusionsSection, AnnexSection, "nowhere"}
	e := EntryEdit{keys[d.upTo(len(keys)-1)], EntryWording{Lines: strings.Fields(d.text()), Omit: d.upTo(3) == 0}}
	b := MinutesEdited{Entries: []EntryEdit{e}}
	if d.upTo(3) > 0 {
		b.Orders = []SectionOrder{{sections[d.upTo(len(sections)-1)], []EntryKey{e.Key}}}
	}
	return b
}

// randomBodies has a function that draws a random payload for every event type
// except Created.
var randomBodies = map[string]func(d generator) Body{
	"info-changed/1": func(d generator) Body {
		i := defaultSetup().Info
		i.Place = d.text()
		return InfoChanged{Info: i}
	},
	"info-changed/2": func(d generator) Body {
		i := defaultSetup().Info
		i.Locale = Locale{[]Language{Britain, America}[d.upTo(1)], 15 * d.upTo(50)}
		return InfoChanged{Info: i}
	},
	"info-changed/3": func(d generator) Body {
		return InfoChanged{Info: defaultSetup().Info, Items: []NewItem{{ID: d.item(), Name: d.text(), Type: Other}}}
	},
	"info-changed/5": func(d generator) Body {
		i := defaultSetup().Info
		i.ProposalDate = "2020-12-20"
		i.Number = d.text()
		return InfoChanged{Info: i}
	},
	"info-changed/4": func(d generator) Body {
		i := defaultSetup().Info
		i.Settings = Settings{
			Persons: d.upTo(1) == 1, Member: d.text(), Called: d.text(), Every: Periods()[d.upTo(len(Periods())-1)],
		}
		return InfoChanged{Info: i}
	},
	"unit-added/1":      func(d generator) Body { return UnitAdded{NewUnit{ID: d.r.newID(), Name: d.text()}} },
	"unit-changed/1":    func(d generator) Body { return UnitChanged{NewUnit{ID: d.unit(), Name: d.text()}} },
	"unit-removed/1":    func(d generator) Body { return UnitRemoved{d.unit()} },
	"guest-changed/1":   func(d generator) Body { return GuestChanged{Guest{d.guest(), d.person()}} },
	"officer-changed/1": func(d generator) Body { return OfficerChanged{Officer{d.officer(), Chair, d.person()}} },
	"officer-moved/1":   func(d generator) Body { return OfficerMoved{d.officer(), d.officer()} },
	"officer-removed/1": func(d generator) Body { return OfficerRemoved{d.officer()} },
	"units-marked/1": func(d generator) Body {
		return UnitsMarked{
			[]ID{d.unit(), d.unit()}[:1+d.upTo(1)], []Status{Unmarked, Present, Present, Absent, Left}[d.upTo(4)],
		}
	},
	"substitute-named/1": func(d generator) Body { return SubstituteNamed{d.unit(), d.person(), d.text()} },
	"guest-added/1": func(d generator) Body {
		return GuestAdded{Guest{d.r.newID(), d.person()}, d.idOrEmpty(d.guest())}
	},
	"guest-moved/1":   func(d generator) Body { return GuestMoved{d.guest(), d.idOrEmpty(d.guest())} },
	"guest-removed/1": func(d generator) Body { return GuestRemoved{d.guest()} },
	"officer-added/1": func(d generator) Body { return OfficerAdded{Officer{d.r.newID(), Teller, d.person()}} },

	"item-begun/1":    func(d generator) Body { return ItemBegun{d.item()} },
	"item-finished/1": func(d generator) Body { return ItemFinished{d.item()} },
	"item-skipped/1":  func(d generator) Body { return ItemSkipped{d.item(), d.text()} },
	"item-removed/1":  func(d generator) Body { return ItemRemoved{d.item()} },
	"agenda-planned/1": func(d generator) Body {
		return AgendaPlanned{
			[]NewItem{
				{ID: d.item(), Name: d.text(), Type: Other},
				{ID: d.r.newID(), Name: d.text(), Type: Balloting, Minutes: d.upTo(9)},
			},
		}
	},
	"item-moved/1": func(d generator) Body { return ItemMoved{d.item(), d.idOrEmpty(d.item())} },
	"item-inserted/1": func(d generator) Body {
		return ItemInserted{
			NewItem{ID: d.r.newID(), Name: d.text(), Type: Other, Minutes: d.upTo(9)},
			d.idOrEmpty(d.item()),
			d.coinFlip(),
		}
	},
	"item-changed/1": func(d generator) Body {
		return ItemChanged{NewItem{ID: d.item(), Name: d.text(), Type: Other, Minutes: d.upTo(9)}}
	},
	"item-noted/1": func(d generator) Body { return ItemNoted{d.item(), d.text()} },

	"outline-set/1":       generator.outline,
	"minutes-edited/1":    generator.minutesEdit,
	"minutes-style-set/1": func(d generator) Body { return MinutesStyleSet{Style: MinutesStyles()[d.upTo(1)]} },

	"speech-added/1": func(d generator) Body {
		return SpeechAdded{NewSpeech{ID: d.r.newID(), Speaker: d.text()}, d.item()}
	},
	"speech-noted/2": func(d generator) Body { return SpeechNoted{d.speech(), d.text(), true} },
	"speech-queued/1": func(d generator) Body {
		return SpeechQueued{NewSpeech{ID: d.r.newID(), Unit: d.idOrEmpty(d.unit()), Speaker: d.text()}}
	},
	"speech-changed/1":   func(d generator) Body { return SpeechChanged{NewSpeech{ID: d.speech(), Speaker: d.text()}} },
	"speech-moved/1":     func(d generator) Body { return SpeechMoved{d.speech(), d.idOrEmpty(d.speech())} },
	"speech-begun/1":     func(d generator) Body { return SpeechBegun{d.speech()} },
	"speech-paused/1":    func(d generator) Body { return SpeechPaused{d.speech()} },
	"speech-ended/1":     func(d generator) Body { return SpeechEnded{d.speech()} },
	"speech-withdrawn/1": func(d generator) Body { return SpeechWithdrawn{d.speech()} },
	"speech-noted/1":     func(d generator) Body { return SpeechNoted{Speech: d.speech(), Note: d.text()} },

	"title-added/1": func(d generator) Body {
		return ElectionAdded{
			NewElection{ID: d.r.newID(), Name: d.text(), Rule: d.rule(), From: d.idOrEmpty(d.election())},
		}
	},
	"title-changed/1": func(d generator) Body {
		return ElectionChanged{
			NewElection{ID: d.election(), Name: d.text(), Rule: d.rule(), From: d.idOrEmpty(d.election())},
		}
	},
	"title-added/2":   func(d generator) Body { return ElectionAdded{markedBaseElection(d.r.newID())} },
	"title-changed/2": func(d generator) Body { return ElectionChanged{markedBaseElection(d.election())} },
	"title-added/3": func(d generator) Body {
		return ElectionAdded{NewElection{ID: d.r.newID(), Name: d.text(), Rule: d.rule(), For: Anybody}}
	},
	"title-changed/3": func(d generator) Body {
		return ElectionChanged{
			NewElection{ID: d.election(), Name: d.text(), Rule: d.ruleWithNobody(), For: Anybody, Office: DeputyOffice},
		}
	},
	"title-added/4": func(d generator) Body {
		return ElectionAdded{NewElection{ID: d.r.newID(), Name: d.text(), Rule: withStrike(d.rule())}}
	},
	"title-changed/4": func(d generator) Body {
		return ElectionChanged{NewElection{ID: d.election(), Name: d.text(), Rule: withStrike(d.rule())}}
	},
	"round-opened/7": func(d generator) Body {
		return RoundOpened{
			ID:         d.r.newID(),
			Election:   d.election(),
			Rule:       new(withStrike(d.rule())),
			Candidates: []Candidate{{ID: "n1", Name: d.text()}},
		}
	},
	"officer-added/2": func(d generator) Body {
		return OfficerAdded{Officer{d.r.newID(), Credentials, Person{Name: d.text()}}}
	},
	"officer-changed/2": func(d generator) Body {
		return OfficerChanged{Officer{"o1", Credentials, Person{Name: d.text()}}}
	},
	"title-removed/1": func(d generator) Body { return ElectionRemoved{d.election()} },
	"nominated/1": func(d generator) Body {
		n := NewNominee{ID: d.r.newID(), Unit: d.idOrEmpty(d.unit()), By: d.text()}
		if n.Unit == "" {
			n.Name = d.text()
		}
		return Nominated{d.election(), n}
	},
	"nominee-ruled/1": func(d generator) Body {
		election := d.election()
		return NomineeRuled{
			election, d.nominee(election), []Standing{Eligible, Withdrawn, Ineligible}[d.upTo(2)], d.text(),
		}
	},
	"elections-postponed/1": func(d generator) Body {
		elections := []ID{d.election(), d.election()}[:1+d.upTo(1)]
		return ElectionsPostponed{ID: d.r.newID(), Elections: elections, Item: d.idOrEmpty(d.item()), Reason: d.text()}
	},
	"postponement-removed/1": func(d generator) Body { return PostponementRemoved{d.election()} },
	"nominee-removed/1": func(d generator) Body {
		election := d.election()
		return NomineeRemoved{election, d.nominee(election)}
	},
	"nominees-grouped/1": func(d generator) Body {
		election := d.election()
		return NomineesGrouped{election, NomineeGroup{d.text(), d.upTo(1) == 0}, []ID{d.nominee(election)}}
	},
	"nominee-changed/1": func(d generator) Body {
		election := d.election()
		n := NewNominee{ID: d.nominee(election), By: d.text(), Name: d.text()}
		if n.Name == "" {
			n.Unit = d.unit()
		}
		return NomineeChanged{election, n, d.text()}
	},
	"stay-corrected/1": func(d generator) Body {
		came := d.r.now.Add(-d.minutes(9))
		return StayCorrected{Unit: d.unit(), Came: came, Left: []time.Time{{}, came.Add(time.Second)}[d.upTo(1)]}
	},
	"nominations-closed/1":   func(d generator) Body { return NominationsClosed{d.election()} },
	"nominations-reopened/1": func(d generator) Body { return NominationsReopened{Election: d.election()} },

	"round-opened/3": func(d generator) Body {
		if d.coinFlip() {
			return RoundOpened{ID: d.r.newID(), Election: d.election(), Written: d.upTo(1)}
		}
		motion := d.rule()
		return RoundOpened{ID: d.r.newID(), Question: d.text(), Rule: &motion}
	},
	"round-opened/4": func(d generator) Body {
		motion := d.rule()
		b := RoundOpened{
			ID: d.r.newID(), Question: d.text(), Rule: &motion, Mover: d.text(), Seconder: "ba",
		}
		if d.coinFlip() {
			b.Amends, b.Reads = d.likelyOpenRound(), d.text()
		}
		return b
	},
	"motion-submitted/1": func(d generator) Body {
		return MotionSubmitted{d.item(), Submission{ID: d.r.newID(), Question: d.text(), Rule: MotionRule()}}
	},
	"motion-divided/1": func(d generator) Body {
		b := MotionDivided{Round: d.likelyOpenRound()}
		if r := d.r.m.Round(b.Round); r != nil && len(r.Together) > 0 {
			b.Out = r.Together[0].ID
		}
		return b
	},
	"round-opened/6": func(d generator) Body {
		if it := d.r.m.Item(d.item()); it != nil && len(d.r.m.Waiting(it)) > 1 {
			return Put(d.r.newID(), d.r.m.Waiting(it)...)
		}
		return RoundOpened{
			ID:       d.r.newID(),
			Question: "Cụm 1. lập quỹ 2. " + string(d.r.newID()),
			Rule:     new(d.rule()),
			About:    Matters()[d.upTo(4)],
		}
	},
	"motion-left/1": func(d generator) Body {
		return MotionLeft{d.likelyOpenRound(), []RoundState{Dropped, PutOff, Void}[d.upTo(2)], d.text()}
	},
	"motion-corrected/1": func(d generator) Body {
		b := MotionCorrected{Round: d.round()}
		if r := d.r.m.Round(b.Round); r != nil {
			for _, t := range d.r.m.CorrectableMotionTexts(r) {
				b.Texts = append(b.Texts, TextCorrection{t.Text, d.text()})
			}
		}
		return b
	},
	"movers-corrected/1":   func(d generator) Body { return MoversCorrected{d.round(), d.text(), d.text()} },
	"casting-vote-given/1": func(d generator) Body { return CastingVoteGiven{d.likelyOpenRound(), d.coinFlip()} },
	"round-opened/5": func(d generator) Body {
		requested := RoundOpened{ID: d.r.newID(), Election: d.election(), Written: d.upTo(1)}
		b, _ := requested.withDerivedFields(d.r.m).(RoundOpened)
		if b.Rule == nil || d.upTo(3) == 0 {
			b.Rule, b.Candidates = new(d.rule()), []Candidate{
				{"n1", d.text(), d.unit()}, {"n2", d.text(), ""}, {ID: d.unit()},
			}[d.upTo(2):]
		}
		return b
	},
	"result-stated/1": generator.statedResult,
	"seconding-noted/1": func(d generator) Body {
		if e := d.r.m.Election(d.election()); e != nil && len(e.Nominees) > 0 {
			return SecondingNoted{Election: e.ID, Nominee: e.Nominees[0].ID, Seconded: d.upTo(2) > 0}
		}
		return SecondingNoted{Round: d.likelyOpenRound(), Seconded: true}
	},
	"winners-dropped/1": generator.droppedWinners,
	"verb-chosen/1":     func(d generator) Body { return VerbChosen{d.election(), d.text()} },
	"unopposed-declared/2": func(d generator) Body {
		return UnopposedDeclared{ID: d.r.newID(), Election: d.election()}.withDerivedFields(d.r.m)
	},
	"unopposed-declared/1": func(d generator) Body { return UnopposedDeclared{ID: d.r.newID(), Election: d.election()} },
	"papers-issued/1": func(d generator) Body {
		return PapersIssued{Round: d.likelyOpenRound(), Issued: d.upTo(6)}
	},
	"chair-taken/1": func(d generator) Body { return ChairTaken{d.text()} },
	"interest-declared/1": func(d generator) Body {
		return InterestDeclared{d.unit(), cmp.Or(d.r.m.currentItemID(), "i1"), d.coinFlip(), d.text(), d.upTo(3) == 0}
	},
	"membership-changed/1": func(d generator) Body {
		if d.coinFlip() {
			return MembershipChanged{Unit: d.unit(), How: Resigned, Reason: d.text()}
		}
		return MembershipChanged{Unit: d.r.newID(), How: CoOpted, Name: d.text(), Status: Present}
	},
	"info-changed/6": func(d generator) Body {
		i := d.r.m.Info
		i.Settings.Least = 1 + d.upTo(3)
		return InfoChanged{Info: i, Reason: d.text()}
	},
	"paper-handed/1": func(d generator) Body { return PaperHanded{d.likelyOpenRound(), d.unit()} },
	"paper-sealed/1": func(d generator) Body {
		r := d.likelyOpenRound()
		return PaperSealed{Round: r, Marks: d.marks(r), Spoiled: d.text()}
	},
	"paper-mended/1": func(d generator) Body {
		r := d.likelyOpenRound()
		return PaperCorrected{Round: r, Paper: d.upTo(5), Marks: d.marks(r), Spoiled: d.text(), Reason: d.text()}
	},
	"totals-entered/1": func(d generator) Body { r := d.likelyOpenRound(); return TotalsEntered{r, d.totals(r)} },
	"totals-entered/2": func(d generator) Body {
		asked := 1 + d.upTo(5)
		return TotalsEntered{d.likelyOpenRound(), inFavourTotals(d.upTo(asked-1), asked)}
	},
	"round-declared/1": func(d generator) Body { b := d.declaration(); b.Decision = ""; return b },
	"round-declared/2": func(d generator) Body { return d.declaration() },
	"round-declared/3": func(d generator) Body { return d.declaration() },
	"round-voided/1":   func(d generator) Body { return RoundVoided{d.round(), d.text()} },

	"decision-made/1":    func(d generator) Body { return DecisionMade{d.r.newID(), d.text()} },
	"decision-changed/1": func(d generator) Body { return DecisionChanged{d.decision(), d.text()} },
	"decision-struck/1":  func(d generator) Body { return DecisionStruck{d.decision(), d.text()} },
	"heads-announced/1": func(d generator) Body {
		return HeadsAnnouncedFirst{Heads{ID: d.r.newID(), Year: 2021, Head: d.person()}}
	},
	"heads-announced/2": func(d generator) Body {
		return HeadsAnnounced{Heads{ID: d.r.newID(), Year: 2021, Head: d.person(), Deputies: []Person{d.person()}}}
	},
	"pledge-signed/1": func(d generator) Body { return PledgeSigned{[]ID{d.unit()}, d.text()} },
	"pledge-struck/1": func(d generator) Body { return PledgeStruck{d.unit(), d.text()} },
	"task-given/1":    func(d generator) Body { return TaskGiven{d.r.newID(), d.decision(), d.text(), d.text(), ""} },
	"directive-given/1": func(d generator) Body {
		return ActionGiven{ID: d.r.newID(), Text: d.text()}
	},
	"directive-changed/1": func(d generator) Body {
		return ActionChanged{ID: d.action(), Text: d.text()}
	},
	"directive-given/2": func(d generator) Body {
		return ActionGiven{NewAction{ID: d.r.newID(), Text: d.text()}, d.text()}
	},
	"directive-changed/2": func(d generator) Body {
		return ActionChanged{NewAction{ID: d.action(), Text: d.text()}, d.text()}
	},
	"directive-struck/1": func(d generator) Body { return ActionStruck{d.action()} },
	"directive-done/1":   func(d generator) Body { return ActionDone{d.action(), d.coinFlip()} },

	"adjourned/1":        func(generator) Body { return Closed{} },
	"adjourned/2":        func(generator) Body { return Closed{Draft: true} },
	"signed-copy-kept/1": func(d generator) Body { return SignedCopyKept{d.text(), strings.Repeat("0f", 32)} },
	"minutes-signed/1":   func(generator) Body { return MinutesSigned{} },
	"amended/1": func(d generator) Body {
		return FormallyCorrected{FormalCorrection{Text: d.text(), Reason: d.text(), By: d.text()}}
	},
	"letterhead-amended/1": func(d generator) Body {
		return LetterheadCorrected{Letterhead{Addressee: d.text()}, d.text(), d.text()}
	},
	"letterhead-amended/2": func(d generator) Body {
		return LetterheadCorrected{Letterhead{Addressee: d.text(), ProposalDate: "2020-12-21"}, d.text(), d.text()}
	},
	"phrases-amended/1": func(d generator) Body {
		return PhrasesCorrected{phrase.Set{"votes.passed": d.text() + "."}, d.text(), d.text()}
	},
	"undone/1": func(d generator) Body { return Undone{d.r.lastSeq(d.r.m.history.done)} },
	"undone/2": func(d generator) Body {
		done := d.r.m.history.done
		return UndoneAlone{done[d.upTo(len(done)-1)].Event.Seq}
	},
	"redone/1": func(d generator) Body { return Redone{d.r.lastSeq(d.r.m.history.undone)} },
	"retimed/1": func(d generator) Body {
		trail := d.r.m.Trail()
		e := trail[d.upTo(len(trail)-1)].Event
		return Retimed{e.Seq, e.Occurred.Add(-d.minutes(5))}
	},
}

// randomPreparationBodies is the part of randomBodies for preparing a meeting.
var randomPreparationBodies = map[string]func(d generator) Body{
	"criteria-set/1": func(d generator) Body {
		var b CriteriaSet
		for _, c := range d.r.m.Criteria {
			if d.upTo(5) > 0 {
				b.Criteria = append(b.Criteria, c)
			}
		}
		for range d.upTo(2) {
			b.Criteria = append(b.Criteria, Criterion{
				ID:   d.r.newID(),
				Name: d.text(),
				Kind: []CriterionKind{Basic, Bonus, Penalty}[d.upTo(2)],
				Max:  Points(d.upTo(2) * 500),
			})
		}
		return b
	},
	"participation-set/1": func(d generator) Body {
		channel := []Channel{InRoom, ByTelephone, ByVideo, ByApology}[d.upTo(3)]
		p := Participation{Channel: channel, Group: d.text(), NoVote: d.upTo(3) == 0}
		return ParticipationSet{People: []PersonParticipation{{d.unit(), p}}}
	},
	"confidentiality-set/1": func(d generator) Body {
		if d.upTo(3) == 0 {
			return ConfidentialitySet{Item: d.item()}
		}
		return ConfidentialitySet{d.item(), true, ClosedSession{d.text(), d.text()}}
	},
	"holding-given/1": func(d generator) Body {
		h := Holding{ID: d.r.newID(), Route: ByPost, People: 1, Votes: 1}
		if d.upTo(1) == 0 {
			h.Route, h.Principal, h.Holder = ByProxy, Party{Unit: d.unit()}, Party{Unit: d.unit()}
		}
		return HoldingGiven{Holding: h}
	},
	"holding-given/2": func(d generator) Body {
		b := proxyFor(d.unit(), "")
		b.ID, b.Holder.Name = d.r.newID(), []string{"Luật sư Mẫu", "Bà Mẫu"}[d.upTo(1)]
		b.Part = Stake(d.upTo(2)) * WholeStake
		b.Instructed = []Instruction{{d.item(), tally.Mark(d.upTo(2))}}
		return b
	},
	"holder-marked/1": func(d generator) Body {
		return ProxyHolderPresenceMarked{Name: "Luật sư Mẫu", Present: d.upTo(1) == 0}
	},
	"votes-weighted/1": func(d generator) Body {
		w := Weighting{
			Measure: VoteWeightUnits()[d.upTo(4)], Rounding: Roundings()[d.upTo(2)], QuorumInVotes: d.upTo(1) == 0,
		}
		return VotesWeighted{Weighting: w, Stakes: []MemberStake{{d.unit(), Stake(d.upTo(40)) * WholeStake / 4}}}
	},
	"holding-withdrawn/1": func(d generator) Body {
		if len(d.r.m.Holdings) == 0 {
			return HoldingWithdrawn{"none"}
		}
		return HoldingWithdrawn{d.r.m.Holdings[0].ID}
	},
	"quorum-basis-set/1": func(d generator) Body { return QuorumBasisSet{QuorumBases()[d.upTo(3)]} },
	"groups-set/1":       func(d generator) Body { return GroupsSet{Groups: []Group{{d.text(), d.upTo(20), "", ""}}} },
	"attendance-counted/1": func(d generator) Body {
		counts := []HeadCount{{}, {Members: 9, Present: 8}, {Present: 8}, {Sheet: true}, {Finding: FoundQuorum}}
		return AttendanceCounted{counts[d.upTo(4)]}
	},
	"next-date-set/1": func(d generator) Body {
		dates := []NextDate{{}, {Date: "2021-06-30"}, {Date: "2021-12-17", Time: "08:30"}, {Time: "25:00"}}
		return NextDateSet{dates[d.upTo(3)]}
	},
	"written-up/1": func(d generator) Body { return EventToMarkEnteredAfterMeeting(d.r.m.Info) },
	"time-given/1": func(d generator) Body {
		seq := d.r.m.Head().Seq - uint64(d.upTo(1))
		return EventTimeEntered{seq, d.upTo(1), []string{"", "09:00", "14:05", "25:00"}[d.upTo(3)]}
	},
	"house-style-set/1": func(d generator) Body {
		style := HouseStyle{Address: FormsOfAddress()[d.upTo(4)], Masthead: Mastheads()[d.upTo(1)], Decider: d.text()}
		return HouseStyleSet{style.WithSigners("minutes", SignerChoices()[d.upTo(8)])}
	},
	"phrases-set/1": func(d generator) Body {
		b := PhrasesSet{phrase.Set{}}
		for _, p := range []string{"votes.passed", "minutes.ended", "votes.other"}[:d.upTo(2)] {
			b.Phrases[p] = []string{"Tán thành.", "Bế mạc {thời gian}."}[d.upTo(1)]
		}
		return b
	},
	"scores-entered/1": func(d generator) Body {
		var b ScoresEntered
		criteria := idsOf(d.r.m.Criteria)
		for range d.upTo(3) {
			s := Score{d.unit(), d.pickID(criteria), []Stage{SelfScored, CrossChecked}[d.upTo(1)], nil}
			if d.upTo(3) > 0 {
				s.Points = pointsPtr(Points(d.upTo(1000)))
			}
			b.Scores = append(b.Scores, s)
		}
		return b
	},
	"follow-ups-carried/1": func(d generator) Body {
		var b FollowUpsCarried
		for range d.upTo(3) {
			b.FollowUps = append(b.FollowUps,
				CarriedFollowUp{
					NewAction{ID: d.r.newID(), Text: d.text()}, d.text(), d.coinFlip(), d.coinFlip(), "", Mentions{},
				})
		}
		return b
	},
	"follow-ups-carried/2": func(d generator) Body {
		action := NewAction{ID: d.r.newID(), Text: d.text()}
		return FollowUpsCarried{[]CarriedFollowUp{{NewAction: action, Origin: d.text(), With: d.text()}}}
	},
	"pledge-given/1": func(d generator) Body { return PledgeGiven{NewAction{ID: d.r.newID(), Text: d.text()}} },
	"roster-taken/2": func(d generator) Body {
		return RosterImported{
			Units: []RosterUnit{{d.r.newID(), d.text(), d.person(), d.text(), d.text(), ""}}, With: true,
		}
	},
	"roster-taken/1": func(d generator) Body {
		var b RosterImported
		for range d.upTo(3) {
			n := RosterUnit{d.unit(), d.text(), d.person(), d.text(), d.text(), ""}
			if d.coinFlip() {
				n.ID = d.r.newID()
			}
			if u := d.r.m.Unit(n.ID); u != nil && d.coinFlip() {
				n.Name = u.Name
			}
			b.Units = append(b.Units, n)
		}
		return b
	},
	"cluster-heads-named/1": func(d generator) Body {
		return ClusterHeadsNamed{ClusterHeads{d.person(), []Person{d.person()}[:d.upTo(1)]}}
	},
	"registered/1": func(d generator) Body {
		var b Registered
		for range d.upTo(3) {
			b.Registrations = append(b.Registrations,
				NewRegistration{d.r.newID(), d.election(), d.idOrEmpty(d.unit()), d.text()})
		}
		return b
	},
	"registered/2": func(d generator) Body {
		return Registered{[]NewRegistration{{d.r.newID(), d.election(), d.idOrEmpty(d.unit()), d.text()}}, true}
	},
	"registration-ruled/1": func(d generator) Body {
		return RegistrationRuled{d.registration(), d.coinFlip(), d.text()}
	},
	"registration-removed/1": func(d generator) Body { return RegistrationRemoved{d.registration()} },
	"nominated-all/1": func(d generator) Body {
		b := NominatedAll{Election: d.election()}
		e := d.r.m.Election(b.Election)
		if e == nil {
			return b
		}
		top, _ := d.r.m.TopByScore(e, d.upTo(3))
		for _, u := range top {
			b.Nominees = append(b.Nominees, NewNominee{ID: d.r.newID(), Unit: u.ID})
		}
		if d.coinFlip() {
			for _, q := range d.r.m.RegisteredFor(e) {
				b.Nominees = append(b.Nominees, d.r.m.NomineeFromRegistration(q, d.r.newID()))
			}
		}
		return b
	},
}

func (d generator) registration() ID {
	return d.pickID(idsOf(d.r.m.Register))
}

func init() { maps.Copy(randomBodies, randomPreparationBodies) }

// settlement returns a payload that settles the open seats of a random vote in
// the given way.
func (d generator) settlement(way Way) Body {
	b := RoundSettled{ID: d.r.newID(), Round: d.round(), Way: way, Reason: d.text(), Witnesses: d.text()}
	if r := d.r.m.Round(b.Round); r != nil {
		seats := r.Verdict.Open
		if d.upTo(4) == 0 {
			seats = d.upTo(2)
		}
		for _, c := range r.Candidates {
			if len(b.Chosen) < seats && (slices.Contains(r.Verdict.Tied, c.Name) || d.upTo(9) == 0) {
				b.Chosen = append(b.Chosen, c.ID)
			}
		}
	}
	return b
}

func (d generator) ruleWithNobody() Rule {
	r := d.rule()
	r.Nobody = append(Nobodies(), "")[d.upTo(2)]
	return r
}

// randomCountBodies is the part of randomBodies for second counts, open votes
// and ties.
var randomCountBodies = map[string]func(d generator) Body{
	"lot-drawn/1": generator.lot,
	"seat-declined/1": func(d generator) Body {
		b := SeatDeclined{Round: d.round(), Then: Successions()[d.upTo(2)]}
		if r := d.r.m.Round(b.Round); r != nil && len(r.Candidates) > 0 {
			b.Nominee = r.Candidates[d.upTo(len(r.Candidates)-1)].ID
		}
		return b
	},
	"seat-declined/2": func(d generator) Body {
		b := SeatDeclined{Round: d.round(), Then: Successions()[d.upTo(2)], Ineligible: true}
		b.Nominee = d.nominee(d.election())
		return b
	},
	"round-settled/1": func(d generator) Body { return d.settlement(ways[d.upTo(5)]) },
	"levels-decided/1": func(d generator) Body {
		b := LevelsDecided{Round: d.round(), Reason: d.text()}
		if r := d.r.m.Round(b.Round); r != nil && len(r.Candidates) > 0 {
			b.Levels = []CandidateLevel{{r.Candidates[d.upTo(len(r.Candidates)-1)].ID, d.upTo(5)}}
		}
		return b
	},
	"round-settled/2": func(d generator) Body { return d.settlement([]Way{HeadsWay, ChairVote}[d.upTo(1)]) },
	"recount-begun/2": func(d generator) Body {
		return RecountBegun{Round: d.likelyOpenRound(), Teller: d.text(), Loose: true}
	},
	"recount-begun/1": func(d generator) Body { return RecountBegun{Round: d.likelyOpenRound(), Teller: d.text()} },
	"paper-recounted/1": func(d generator) Body {
		b := PaperRecounted{Round: d.likelyOpenRound()}
		b.Marks = d.marks(b.Round)
		r := d.r.m.Round(b.Round)
		if r != nil && r.Second != nil && len(r.Second.Papers) < len(r.Papers) && d.coinFlip() {
			b.Marks = r.Papers[len(r.Second.Papers)].Marks // as the first teller read it
		}
		return b
	},
	"recount-ended/1": func(d generator) Body { return RecountEnded{d.likelyOpenRound()} },
	"difference-settled/1": func(d generator) Body {
		b := DifferenceSettled{Round: d.likelyOpenRound(), Paper: d.upTo(5), Absent: d.upTo(2) == 0, Reason: d.text()}
		if !b.Absent || d.upTo(4) == 0 {
			b.Marks = d.marks(b.Round)
		}
		if r := d.r.m.Round(b.Round); r != nil && len(r.Differences()) > 0 {
			b.Paper = r.Differences()[d.upTo(len(r.Differences())-1)].Number
		}
		return b
	},
	"round-opened/2": func(d generator) Body {
		opened := randomBodies["round-opened/3"](d).(RoundOpened) //nolint:forcetypeassert // it returns no other type
		return RoundOpenedSecond(opened)
	},
	"round-opened/1": func(d generator) Body {
		b := randomBodies["round-opened/3"](d).(RoundOpened) //nolint:forcetypeassert // it returns no other type
		return RoundOpenedFirst{ID: b.ID, Election: b.Election, Question: b.Question, Rule: b.Rule, Written: b.Written}
	},
	"vote-cast/1": func(d generator) Body {
		b := VoteCast{Round: d.likelyOpenRound(), Unit: d.unit()}
		if r := d.r.m.Round(b.Round); r != nil {
			for _, c := range r.Candidates {
				mark := tally.Mark(d.upTo(2))
				if r.Recused(b.Unit, c) && d.upTo(3) > 0 {
					mark = tally.None
				}
				b.Marks = append(b.Marks, mark)
			}
		}
		return b
	},
	"answer-given/1": func(d generator) Body {
		b := AnswerGiven{Round: d.likelyOpenRound(), Unit: d.unit(), Mark: tally.Mark(d.upTo(3))}
		if r := d.r.m.Round(b.Round); r != nil && len(r.Candidates) > 0 {
			b.Candidate = r.Candidates[d.upTo(len(r.Candidates)-1)].ID
		}
		return b
	},
	"consensus-asked/1": func(d generator) Body { return ConsensusAsked{d.likelyOpenRound(), d.coinFlip()} },
}

func init() { maps.Copy(randomBodies, randomCountBodies) }

// TestRound_InvariantsUnderRandomEvents applies voting events in any order to
// meetings with a vote in progress.
func TestRound_InvariantsUnderRandomEvents(t *testing.T) {
	kinds := []string{
		"title-changed/1", "units-marked/1", "nominations-closed/1", "undone/1", "redone/1", "retimed/1",
		"round-settled/1", "round-settled/1",
	}
	for _, k := range randomKinds() {
		for _, of := range []string{
			"round-", "paper", "totals-", "recount-", "difference-", "vote-", "answer-", "consensus-", "motion-",
			"casting-", "unopposed-", "poll-", "card-", "rest-", "interested-",
		} {
			if strings.HasPrefix(k, of) {
				kinds = append(kinds, k, k)
			}
		}
	}
	states := []string{
		"opened", "entered", "unbalanced", "recounting", "differing", "tied", "short", "settled", "hands", "called",
		"asked",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := newGeneratorAt(t, states)
		for range 60 {
			_, _ = d.tryRandomEvent(kinds)
			for _, r := range d.r.m.Rounds {
				d.checkRoundInvariants(r)
			}
		}
		d.r.checkConsistent()
	})
}

// TestRound_GradedAndRankedInvariants applies the events of a count in any order to a
// graded or ranked vote whose ballot papers are tied.
func TestRound_GradedAndRankedInvariants(t *testing.T) {
	kinds := []string{
		"paper-sealed/1", "paper-mended/1", "papers-issued/1", "lot-drawn/1", "lot-drawn/1", "round-declared/2",
		"round-declared/2", "levels-decided/1", "recount-begun/1", "paper-recounted/1", "recount-ended/1",
		"difference-settled/1", "seat-declined/1", "round-settled/1", "round-voided/1", "round-opened/5",
		"undone/1", "undone/1", "undone/2", "redone/1",
	}
	rapid.Check(t, func(t *rapid.T) {
		d := generator{t, newHarness(t)}
		if d.coinFlip() {
			d.r.enterRankedPapers()
		} else {
			d.r.gradeWithTie()
		}
		for range 30 {
			_, _ = d.tryRandomEvent(kinds)
			for _, r := range d.r.m.Rounds {
				d.checkRoundInvariants(r)
				v, err := r.Count()
				if r.State == Declared && (err != nil || v.Detail != r.Verdict.Detail || r.PendingDraw(v) != nil) {
					t.Fatalf("%+v was declared, but a recount gives %+v, %v", r.Verdict, v, err)
				}
			}
		}
		d.r.checkConsistent()
	})
}

// checkRoundInvariants checks the conditions that every vote must meet at all
// times.
func (d generator) checkRoundInvariants(r *Round) {
	for _, pile := range [][]Paper{r.Papers, secondCountPapers(r)} {
		for i, p := range pile {
			if p.Number != i+1 || len(p.Marks) != len(r.Candidates) {
				d.t.Fatalf("paper %d is %+v", i+1, p)
			}
		}
	}
	for _, v := range r.Votes {
		for i, c := range r.Candidates {
			votedOnItself := v.Marks[i] != tally.None && r.Recused(v.Unit, c)
			if !slices.Contains(r.Electorate, v.Unit) || votedOnItself {
				d.t.Fatalf("%+v", v)
			}
		}
	}
	for _, id := range r.Electorate {
		if r.State == Declared && !d.r.m.HasVote(d.r.m.Unit(id)) {
			d.t.Fatalf("%s voted without having a vote", id)
		}
	}
	if len(r.Electorate)+r.unnamedVoters != r.Present || r.Voters() > r.Members {
		d.t.Fatalf("%d units vote, %d present of %d", len(r.Electorate), r.Present, r.Members)
	}
	unexplained := !r.Verdict.Balanced && r.Reason == ""
	if r.State == Declared && (r.Recounting() || len(r.Differences()) > 0 || unexplained) {
		d.t.Fatalf("declared too early: %+v", r)
	}
	if s := r.Settlement; s != nil {
		if r.State != Declared || len(s.Names) > r.Verdict.Open || s.Reason == "" || !r.Offers(s.Way) {
			d.t.Fatalf("invalid settlement %+v", s)
		}
	}
	if e := d.r.m.Election(r.Election); e != nil && e.Rule.Quota > 0 && len(d.r.m.Winners(e)) > e.Rule.Quota {
		d.t.Fatalf("%d seats, but %v won", e.Rule.Quota, d.r.m.Winners(e))
	}
}

func secondCountPapers(r *Round) []Paper {
	if r.Second == nil {
		return nil
	}
	return r.Second.Papers
}

// FuzzDecodeEvent checks that every accepted line encodes to the same bytes.
func FuzzDecodeEvent(f *testing.F) {
	for _, name := range slices.Sorted(maps.Keys(goldenRecords)) {
		for _, line := range goldenLines(f, name) {
			f.Add(line)
		}
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		e, err := DecodeEvent(line)
		if err != nil {
			return
		}
		if !bytes.Equal(e.Encode(), line) {
			t.Fatalf("written again as %s", e.Encode())
		}
		_ = e.Follows(Event{Seq: e.Seq - 1, Hash: e.Prev})
	})
}

// FuzzDecodeBody checks that every accepted payload encodes to the same bytes,
// and can be tried on a meeting in any state without a panic.
func FuzzDecodeBody(f *testing.F) {
	added := map[string]bool{}
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(goldenRecords))) {
		for _, line := range goldenLines(f, name) {
			e, err := DecodeEvent(line)
			if err != nil {
				f.Fatal(err)
			}
			if !added[e.Kind] { // one seed per event type is enough
				f.Add(e.Kind, []byte(e.Body), int64(0))
				added[e.Kind] = true
			}
		}
	}
	var rooms []*harness
	for _, s := range states {
		rooms = append(rooms, newHarnessAt(f, s.name))
	}
	f.Fuzz(func(t *testing.T, kind string, body []byte, later int64) {
		b, err := DecodeBody(Event{Kind: kind, Body: json.RawMessage(body)})
		if err != nil {
			return
		}
		if raw, err := EncodeBody(b); err != nil || !bytes.Equal(raw, body) {
			t.Fatalf("written again as %s (%v)", raw, err)
		}
		for _, staged := range rooms {
			m := staged.cloneMeeting()
			r := &harness{t: t, m: m, events: staged.events, now: clock(16, 0)}
			occurred := r.now.Add(-time.Duration(later))
			if e, err := m.Decide(b, r.now, occurred, "secretary"); err == nil {
				if err := m.Apply(e); err != nil {
					t.Fatalf("decided, and refused: %v", err)
				}
				r.events = append(slices.Clip(r.events), e)
				r.checkConsistent()
			}
		}
	})
}
