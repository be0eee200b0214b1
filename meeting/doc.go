// Package meeting models a formal meeting as its secretary records it: the
// attendance, agenda, speeches, nominations, votes and decisions.
//
// # Events and state
//
// A meeting record is a hash-chained sequence of [Event] values. Each has a
// payload, a [Body] such as [ItemBegun] or [RoundDeclared]. A [Meeting] is the
// state that those events produce, and [Fold] rebuilds it from a record.
//
// To record something, pass its payload to [Meeting.Decide], save the event that
// it returns, and then call [Meeting.Apply]. If the rules reject the payload,
// the error is a [Refusal]. Events are never rewritten: even an undo is a new
// event. A [Template] sets up a new meeting, [After] derives one from the
// previous meeting, and [Meeting.Dues] suggests the secretary's next step.
//
// # Files
//
// Each area of a meeting keeps its state, its events and their rules together.
// A name below stands for the file of that name, and for those that add a
// suffix to it, as vote_tie.go does to vote.go.
//
// The record:
//
//	meeting        the state, and how events are checked and applied
//	event          encoding, hashes, old versions and features
//	undo           undoing, redoing and correcting the time of an event
//	fault          refusals and their messages; some are beside their events
//	device, copy   who may record what; the state of the copy on a USB stick
//	list           helpers for lists of things that have an ID
//	writeup        a meeting that is entered afterwards, and its times
//
// Setting up:
//
//	setup          the title, date and settings of a meeting
//	template       meeting types, which are read from the folder standard
//	default        which values are only proposals
//	next_meeting   what the following meeting inherits
//	next_date      the date agreed for the following meeting
//	conventions    every difference between languages and meeting types
//	locale         the language, and formats for dates and numbers
//	language       the meeting's own terms for its members and itself
//	organisation   the terms that follow from its name
//	place, union   the organisation's town; the rules of trade union congresses
//	council        whether the organisation is a council
//	company        the details that identify a company
//	house_style    the masthead and the signers of documents
//	page_text      the limits of a page header or footer
//
// People:
//
//	unit           the members and their history
//	membership     joining and leaving during a meeting
//	people, chair  officers and guests; handing over the chair
//	participant    a person's name, position and form of address
//	honorifics     people who lack an honorific
//	attendance     who is present, and groups of other attendees
//	participation  attending remotely or without a vote; apologies
//	head_count     attendance as totals instead of names
//	quorum         the quorum's rule, and whether it is met
//
// Who casts which votes:
//
//	stake          shares and floor areas
//	weighting      how stakes become votes
//	holding        proxies, votes by post and their instructions
//	card           the votes that one person casts
//	interest       declared interests
//	turnout        how many members have a vote, and how many are present
//
// Business:
//
//	agenda         items, their types and their progress
//	outline        the levels and numbers of items; parsing an agenda
//	presenter      who presents an item
//	speech         speakers and their turns
//	decision       decisions, next year's heads and the pledge
//	matter         whether a decision concerns only procedure
//	classify       choosing the type of a decision, an election or an award
//	ceremony       the heads and directions that are prepared in advance
//	followup       actions
//	confidential   closed sessions, and the public view of a meeting
//	due            the next step
//	closing        closing, signing and formal corrections
//
// Elections, awards and votes:
//
//	title          an election or award
//	nomination     its candidates
//	registration   entries for awards
//	award_route    who submits an award proposal, and who decides on it
//	score          criteria and scores
//	missing_scores an item that adopts scores that were never entered
//	vote           one vote, from its rule and voters to its result
//	vote_motion    motions and amendments
//	motion_rule    the default and ready-made rules for motions
//	ballot_order   the order in which ballot papers are published
//	poll           open votes by cards
//
// Reading a meeting:
//
//	minutes        the secretary's text, wording and order, and the style
//	entry_key      the keys of the entries in the minutes
//	search         finding text in a meeting
//	summary        a meeting's line in a list
//
// Rules never test the language or the meeting type directly, but ask
// conventions.go. New code that only reads a meeting belongs in an internal
// package, because every exported name here is a promise.
//
// # The minutes
//
// The minutes are a list of entries in sections; see [EntryKey] and [SectionID].
// This package stores the secretary's own text, wording and order, which
// [MinutesEdited] changes. Package paper combines them with the passages that it
// generates from the facts.
//
// # Terms
//
// Some exported names differ from the terms that the comments use:
//
//   - A [Unit] is a member: a person or organisation. Each has one vote, unless
//     a [Weighting] or their [Participation] says otherwise.
//   - A cluster, as in Info.Cluster, is the organisation that meets.
//   - A [Title] is an election or award, and a [Round] is one vote.
//   - A [Paper] is a ballot paper, and a sheet is a combined ballot paper.
//   - A [Directive] is an action: work assigned at a meeting.
//   - A [Template] is a meeting type, and a [Form] holds its settings.
//   - Event.Seat is the device on which an event was entered.
//
// The package also uses these terms:
//
//   - A [HeadCount] gives the attendance as totals instead of names.
//   - A [Holding] is a proxy or a vote by post. Its principal is the absent
//     member, and its holder casts the votes.
//   - A [Stake] is a member's shares, floor area or the like. Votes are weighted
//     if they depend on stakes.
//   - A voting [Card] carries all the votes that one person casts.
//   - A [Poll] is an open vote that counts the votes on cards instead of hands.
//   - A level is a grade, such as "excellent", in a vote that rates every
//     candidate. The level of an agenda item is its depth in the outline.
//   - A closed session is the time spent on a confidential agenda item.
//     [Meeting.Public] hides its content.
//   - A write-up is a meeting that is entered after it took place; see
//     [EnteredAfterMeeting].
//
// # Dependencies
//
// The package does no I/O and reads no clock: times and IDs are arguments. It
// may import its sub-packages ballot, lang, lazy, markup, name, phrase and
// tally, but nothing under data or tui. The wording of documents belongs to
// package paper, which imports this one.
package meeting
