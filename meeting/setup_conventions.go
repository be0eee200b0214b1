package meeting

import (
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// conventions holds the points of procedure that differ between countries and
// meeting types, such as whether guests are expected. It is derived from the
// meeting's Locale and Settings, and is never stored itself.
//
// The rules of this package consult these fields, and never test the language
// or the meeting type directly. Some rules also run when a saved meeting is
// loaded, so changing how an existing field is derived can make old meeting
// records unreadable.
type conventions struct {
	// The type of meeting.
	membersArePersons bool // members are individuals, without representatives
	defaultTerms      bool // a conference of organisations, as the program's texts assume
	staffMeeting      bool // the chair draws conclusions instead of putting motions
	congress          bool // the congress of an association or a trade union
	tradeUnion        bool // a trade union congress
	partyCongress     bool // the congress of a Party cell
	mayBeCouncil      bool // see Info.TypeOfCouncil
	identifiesCompany bool // shareholders' minutes give the company's address and code

	// The agenda.
	callsToOrder        bool // the minutes report the call to order under the opening item
	expectsGuests       bool // the set-up asks for guests and officers
	listsSpeakers       bool // a discussion is minuted speaker by speaker
	expectsAllItemTypes bool // every type of business, such as scores, is relevant even without an item
	expectsPledge       bool // the members normally sign a pledge
	reportBeforeActions bool // a yearly meeting hears its report before reviewing actions
	breaksLackNumbers   bool // a welcome or a break passes its number on to the next item

	// Officers.
	usesHonorifics         bool // documents put an honorific, such as "đồng chí", before a name
	unitContinuesPosition  bool // a unit follows a position without a comma: "Vụ trưởng Vụ Pháp chế"
	needsTellers           bool // a secret vote cannot open without tellers
	filesTellersReports    bool // the tellers' signed reports are filed with the minutes
	tellersMayNotStand     bool // a teller who is a candidate should be replaced
	electsCredentialsPanel bool // a panel examines the delegates' credentials

	// Elections and awards.
	expectsAwards       bool // the meeting may propose awards even if none is listed yet
	awardByDefault      bool // a vote is for an award if it has no name, or its name indicates one
	deputyByDefault     bool // a lesser office is a deputy unless its name indicates another post
	writesAwardProposal bool // winners of awards are submitted in a proposal (Tờ trình)
	givesOwnAwards      bool // awards are given, not proposed, unless the meeting names an addressee
	ballotIfUnopposed   bool // a vote is held even if candidates do not outnumber seats
	gathersResults      bool // concise minutes report a later ballot under its election's own item

	// Ties.
	reportsToCouncil     bool // an awards council stands above the meeting, named or not
	superiorSettlesSeats bool // a parent organisation may settle ties for offices as well as awards
	mayReferTies         bool // a tie may be referred to a higher body at all
	headsMaySettleTies   bool // the head and deputies may settle a tie
	chairVoteSettlesTies bool // the side on which the chair voted may win a tie

	// Defaults for new meetings and votes.
	defaultQuorum      tally.Fraction
	quorumExceedsShare bool // in the standard meeting types, reaching the share is not enough
	namedMajorities    bool // default rules are the named Majorities of by-laws in English
	singleOffices      bool // an office such as Treasurer has one seat in any meeting type
	winnerNeedsHalf    bool // with namedMajorities, having the most votes is not enough
}

// These values of Settings.Called, the word by which a meeting refers to itself,
// identify a meeting type. Apart from Info.Council, a meeting record stores no
// other indication of its type.
const (
	staffMeetingName  = "cuộc họp"          // a routine working meeting
	congressName      = "đại hội"           // the highest meeting of an association
	unionCongressName = "đại hội công đoàn" // texts shorten it to congressName
)

// conventionsOf returns the points of procedure that follow from a meeting's
// language and settings. No other function decides procedure from the language
// or the settings.
func conventionsOf(language Language, settings Settings) conventions {
	vietnamese := language.Lang() == lang.Vietnamese
	persons := settings.Persons
	defaultTerms := !persons && settings.Member == "" && settings.Called == ""
	tradeUnion := settings.Called == unionCongressName
	congress := settings.Called == congressName || tradeUnion
	// The rules of a club or board leave no election to its officers.
	club := persons && !vietnamese

	quorum := tally.Fraction{Num: 1, Den: 2}
	if vietnamese {
		quorum = tally.Fraction{Num: 2, Den: 3}
	}
	return conventions{
		membersArePersons: persons,
		defaultTerms:      defaultTerms,
		staffMeeting:      persons && settings.Called == staffMeetingName,
		congress:          congress,
		tradeUnion:        tradeUnion,
		partyCongress:     congress && settings.Member == "đảng viên",
		mayBeCouncil:      vietnamese && persons,
		identifiesCompany: vietnamese,

		callsToOrder:        language == America,
		expectsGuests:       !persons, // meetings of persons rarely have any
		listsSpeakers:       vietnamese,
		expectsAllItemTypes: !persons,
		expectsPledge:       vietnamese && !persons,
		reportBeforeActions: defaultTerms && settings.Every == Yearly,
		breaksLackNumbers:   vietnamese,

		usesHonorifics:         vietnamese,
		unitContinuesPosition:  vietnamese,
		needsTellers:           !persons, // a few people in a room can do without
		filesTellersReports:    vietnamese,
		tellersMayNotStand:     congress,
		electsCredentialsPanel: tradeUnion,

		expectsAwards:       !persons,
		awardByDefault:      vietnamese,
		deputyByDefault:     vietnamese && !persons,
		writesAwardProposal: vietnamese,
		givesOwnAwards:      club,
		ballotIfUnopposed:   vietnamese,
		gathersResults:      !vietnamese,

		reportsToCouncil: vietnamese && defaultTerms,
		// In Vietnam the higher body is the awards council, which does not fill
		// the offices of other organisations.
		superiorSettlesSeats: !vietnamese,
		mayReferTies:         !tradeUnion,
		headsMaySettleTies:   !tradeUnion && !club,
		chairVoteSettlesTies: !tradeUnion,

		defaultQuorum:      quorum,
		quorumExceedsShare: language == America,
		namedMajorities:    !vietnamese,
		singleOffices:      !vietnamese,
		winnerNeedsHalf:    language == America,
	}
}

// conventions returns the points of procedure that follow from the meeting's
// language and settings.
func (i Info) conventions() conventions { return conventionsOf(i.Locale.Language, i.Settings) }

// meetingTypeConventions returns the points of procedure for a meeting with the
// settings f, assuming that it is held in Vietnamese. Read only those fields of
// the result that describe the type of meeting, because they do not depend on
// the language.
func (f Settings) meetingTypeConventions() conventions { return conventionsOf(Vietnam, f) }

// languageConventions returns the points of procedure for a meeting in the
// language l with default settings. It is for callers that know neither the
// meeting's country nor its settings.
func languageConventions(l lang.Lang) conventions {
	if l == lang.Vietnamese {
		return conventionsOf(Vietnam, Settings{})
	}
	return conventionsOf(Britain, Settings{})
}

// unionRuleName is the name of the standard rule for trade union elections.
const unionRuleName = "Đại hội công đoàn"

// suitsStandardRule reports whether the named built-in voting rule is meant for
// this type of meeting. The rules from ministries' regulations are only for
// meetings whose members are organisations.
func (c conventions) suitsStandardRule(rule string) bool {
	switch issuer, _, _ := strings.Cut(rule, ","); {
	case c.tradeUnion || issuer == unionRuleName:
		return c.tradeUnion && issuer == unionRuleName
	case strings.HasPrefix(issuer, "Quy chế"), issuer == "Hội nghị cán bộ":
		return c.membersArePersons
	case issuer == "Đại hội chi bộ":
		return c.partyCongress
	case issuer == "Đại hội của hội":
		return true
	}
	return !c.membersArePersons
}
