package meeting

import (
	"cmp"
	"maps"
	"slices"

	"thuky/meeting/name"
)

// withStandingFacts adds the organisation's people, rules and house style to the event payloads
// own, which create the meeting base. Any members, officers and criteria of base stay.
func (b nextMeetingBuilder) withStandingFacts(own []Body, base *Meeting) (next Successor) {
	created := own[0].(Created)
	created.Info = b.withStandingDetails(created.Info, base)
	inheritsMembers := len(base.Units) == 0 && b.hasSameSortOfMembers(base)
	if inheritsMembers {
		created.Units = b.nextMembers()
	}
	next.Proposals = b.addLikelyFacts(&created.Setup, base)

	var first, last []Body // they precede and follow the other payloads of own
	isWeighted := base.IsWeighted()
	if inheritsMembers {
		people := Setup{Units: created.Units}
		if b.own == nil {
			people.Guests = created.Guests
		}
		created.Units, first = b.splitMembers(people.Units)
		if b.inSeries || isWeighted {
			first, isWeighted = append(first, b.eventsToCopyVoteWeights(people)...), isWeighted || b.last.IsWeighted()
		}
		first = append(first, b.withRulesOfSeriesOnly().eventsToCopyAttendanceSettings(people)...)
	} else {
		last = b.withRulesOfSeriesOnly().eventsToCopyParticipationByName(base)
	}

	if b.inSeries && isWeighted == b.last.IsWeighted() {
		last = append(last, b.eventsToCopyVotingRules(base, first)...)
	}
	if created.Info.Locale.sharesLanguageWith(b.last.Info.Locale) {
		first = append(first, b.eventsToCopyHouseStyle()...)
	}
	if b.own == nil || (created.Info.Head == b.last.Info.Head && b.hasSameSortOfMembers(base)) {
		first = append(first, b.eventsToCopyHeadsAndCriteria(base)...)
	}

	rest := slices.DeleteFunc(slices.Clone(own[1:]), func(own Body) bool {
		isSetting := isReplaced[VotesWeighted](own, first) || isReplaced[QuorumBasisSet](own, first)
		return isSetting || isReplaced[HouseStyleSet](own, first) || isReplaced[PhrasesSet](own, first)
	})
	endOfSettings := max(0, indexOfBody[MinutesStyleSet](rest))
	rest = slices.Insert(rest, endOfSettings, b.eventsToConfirmDefaults(inheritsMembers)...)
	next.Bodies = slices.Concat([]Body{created}, first, rest, last)
	return next
}

// withStandingDetails returns the details i of the meeting base with the organisation's letterhead,
// and with the terms and quorum of its series.
func (b nextMeetingBuilder) withStandingDetails(i Info, base *Meeting) Info {
	last := b.nextInfo()
	if b.own == nil || !i.Locale.sharesLanguageWith(last.Locale) {
		return i
	}

	superior, agency := cmp.Or(i.Superior, last.Superior), cmp.Or(i.Agency, last.Agency)
	isAlike := base.hasOpenAgenda == b.last.hasOpenAgenda && b.review != verbatim
	if isAlike && (b.inSeries || i.Head == last.Head) { // another body signs in its own name
		i.Letterhead, i.City = last.Letterhead, cmp.Or(i.City, last.City)
	}
	i.Superior, i.Agency = superior, agency

	if b.inSeries && (isAlike || base.hasOpenAgenda) {
		i.Quorum, i.Form, i.Head, i.Deputy = last.Quorum, last.Form, last.Head, last.Deputy
		i.Council, i.Submitter = cmp.Or(last.Council, i.Council), last.Submitter
	}
	return i
}

// withRulesOfSeriesOnly returns b unchanged within a series. Otherwise its last meeting has no
// rules about who votes, or who counts towards the quorum.
func (b nextMeetingBuilder) withRulesOfSeriesOnly() nextMeetingBuilder {
	if b.inSeries {
		return b
	}

	b.last = new(*b.last)
	b.last.HeadCounts, b.last.QuorumBasis, b.last.participation = nil, InPerson, maps.Clone(b.last.participation)
	b.last.typedCount = TypedCount{}
	for id, p := range b.last.participation {
		b.last.participation[id] = Participation{Group: p.Group}
	}
	return b
}

// eventsToCopyParticipationByName returns the event payload, if any is needed, that gives the members
// of base the group and the lack of a vote that their namesakes had. Whatever base says comes first.
func (b nextMeetingBuilder) eventsToCopyParticipationByName(base *Meeting) []Body {
	byName := map[string]Participation{}
	for _, u := range b.last.Units {
		byName[name.Fold(u.Name)] = b.last.Participation(u.ID)
	}

	var set ParticipationSet
	for _, u := range base.Units {
		p, last := base.Participation(u.ID), byName[name.Fold(u.Name)]
		p.Group, p.NoVote = cmp.Or(p.Group, last.Group), p.NoVote || last.NoVote
		if p != base.Participation(u.ID) {
			set.People = append(set.People, PersonParticipation{u.ID, p})
		}
	}
	if set.People == nil {
		return nil
	}
	return []Body{set}
}

// eventsToCopyVotingRules returns the event payloads that give base the rule for motions, and the
// basis of the quorum unless one of copied sets it.
func (b nextMeetingBuilder) eventsToCopyVotingRules(base *Meeting, copied []Body) (bodies []Body) {
	if basis := b.last.QuorumBasis; basis != base.QuorumBasis && indexOfBody[QuorumBasisSet](copied) < 0 {
		bodies = append(bodies, QuorumBasisSet{basis})
	}
	if rule := b.nextMotionRule(); rule != nil && (MotionRuleSet{*rule}).check(base, b.start) == nil {
		bodies = append(bodies, MotionRuleSet{*rule})
	}
	return bodies
}

// nextMotionRule returns the last meeting's rule for motions, with the method of its last counted
// motion. It returns nil if that meeting had no rule, and voted by show of hands.
func (b nextMeetingBuilder) nextMotionRule() *Rule {
	counted := filter(b.last.Rounds, func(r *Round) bool {
		return r.IsMotion() && r.Amends == "" && r.Stated == nil && r.State == Declared
	})
	own := b.last.MotionRule
	if len(counted) == 0 {
		return own
	}

	rule := *cmp.Or(own, new(b.last.LikelyMotionRule()))
	method := counted[len(counted)-1].MethodForRepeatVote()
	if method == rule.Method {
		return own
	}
	rule.Method, rule.Sealed = method, rule.Sealed && method.Secret()
	if rule.ValidateAsMotionRule() != nil {
		return own
	}
	return &rule
}

// eventsToCopyHeadsAndCriteria returns the event payloads that give base the heads and the
// scoring criteria, unless it has its own.
func (b nextMeetingBuilder) eventsToCopyHeadsAndCriteria(base *Meeting) (bodies []Body) {
	heads := b.nextLeaderAndDeputies()
	if base.ClusterHeads == nil && (!heads.Head.IsZero() || len(heads.Deputies) > 0) {
		bodies = append(bodies, ClusterHeadsNamed{heads})
	}
	if len(base.Criteria) == 0 && len(b.last.Criteria) > 0 {
		bodies = append(bodies, CriteriaSet{Criteria: b.nextCriteria()})
	}
	return bodies
}

// eventsToConfirmDefaults returns the event payload, if any is needed, that keeps the inherited
// defaults as certain as they were.
func (b nextMeetingBuilder) eventsToConfirmDefaults(inheritsMembers bool) []Body {
	if b.own == nil {
		return b.eventsToCopyFootings()
	}

	var marks DefaultsMarked
	confirm := func(d Default, isInherited bool) {
		if isInherited && b.last.Footing(d, "") == Confirmed {
			marks.Confirmed = append(marks.Confirmed, d)
		}
	}
	confirm(DefaultTotal, inheritsMembers && b.last.HasListedTotal())
	confirm(DefaultMembership, inheritsMembers && b.inSeries)
	confirm(DefaultQuorum, b.inSeries && !b.last.hasOpenAgenda)
	if marks.Confirmed == nil {
		return nil
	}
	return []Body{marks}
}
