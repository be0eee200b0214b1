package render

import (
	"cmp"
	"slices"
	"strings"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget/theme"
)

// isCeremonial reports whether p honours someone or marks a moment, and so is centred below
// the emblem. Any other picture has the working layout.
func isCeremonial(p roomview.Picture) bool {
	const maxWinners = 6
	switch {
	case len(p.Points) > 0:
		return false
	case p.IsList() && len(p.Rows) > 0:
		return p.Banner != "" && len(p.Rows) <= maxWinners
	}
	marksMoment := p.Heading == "" || slices.Contains([]string{"item", "break", roomview.TextState}, p.State)
	return marksMoment || p.Banner != "" || p.Tone == roomview.Honour
}

// ceremonial lays out a slide with rays, the emblem and a banner above its centred content.
func (l *imageLayout) ceremonial() (slide panel) {
	if l.Colours == theme.Ceremony && !l.art.isBehind(l.Picture) {
		rays := l.area
		rays.Ink, rays.Rays = inkTint, 12
		slide.Boxes = append(slide.Boxes, rays)
	}
	crown, caption := l.crown()
	height := l.bottom - contentGap - crown.height
	var body panel
	switch {
	case len(l.People) > 0:
		body = l.peopleCards(height - contentGap)
	case l.IsList() && len(l.Rows) > 0:
		body = l.winners(caption, height)
	default:
		body = l.statement(caption, height)
	}
	const maxGap = 180 // on a tall display, the crown stays near the content
	spare := height - body.height
	drop := max(0, spare-2*maxGap) / 2
	slide.place(crown, 0, drop)
	slide.place(body, 0, crown.height+spare*.55)
	slide.overflows = slide.overflows || !body.fits(height+1)

	end, style := l.footerEnd(""), regular(footerSize, inkFaint)
	line := style.truncate(cmp.Or(l.Footnote, l.Footer.Meeting), end.width)
	l.putInFooter(&slide, line, style, min((l.width-style.widthOf(line))/2, end.width-style.widthOf(line)))
	slide.place(end, 0, 0)
	return slide
}

// crown lays out the emblem, the banner and a short rule, from the top of the slide. Without a
// banner, the heading takes its place. Otherwise the heading is returned as a caption.
func (l *imageLayout) crown() (p panel, caption string) {
	const emblemTop, emblemSize = 48, 160
	p = panel{width: l.width, height: 2 * emblemTop}
	if emblem := l.emblem(emblemSize); emblem.height > 0 {
		p.place(emblem, (l.width-emblem.width)/2, emblemTop+(emblemSize-emblem.height)/2)
	}
	p.skip(26)
	p.add(0, l.Overline, regular(captionSize, inkFaint).inCentre())
	if l.Banner == "" {
		p.write(l.Title(), bold(bodySize, inkText).inCentre())
	} else {
		p.add(0, strings.ToUpper(l.Banner), bold(headingSize, inkText).inCentre())
		caption = l.Title()
	}
	p.skip(18)
	if len(p.Texts) > 0 && !l.IsList() {
		l.addRule(&p)
	}
	return p, caption
}

// addRule adds a short centred rule at the bottom of p.
func (l *imageLayout) addRule(p *panel) {
	const width = 192
	p.fill(inkAccent, (l.width-width)/2, p.height, width, 5)
	p.skip(18)
}

// statement centres the names or the sentence between the caption and the details, in the
// largest size of the scale that fits the given height. It is no larger than on the other
// slides of the series.
func (l *imageLayout) statement(caption string, height float64) panel {
	size := float64(displaySize)
	for _, p := range l.Series() {
		other := *l
		other.Picture = p
		_, size = other.statementUpTo(size, caption, height)
	}
	p, _ := l.statementUpTo(size, caption, height)
	return p
}

// statementUpTo lays out a statement in at most the given size, and returns the size used.
func (l *imageLayout) statementUpTo(size float64, caption string, height float64) (panel, float64) {
	lines := roomview.NonBlank(append(slices.Clone(l.Names), l.Sentence)...)
	main := bold(displaySize, inkOf(l.Tone)).inCentre().steppedDown(l.width, lines...)
	if isCeremonial(l.Picture) {
		main.ink = inkAccent
	}
	isProse := l.Sentence != "" && !isCeremonial(l.Picture)
	if isProse || l.Lead != "" || len(l.Names) > 1 {
		main.size = headingSize
	} else if isCeremonial(l.Picture) && main.size == headingSize && l.suitsTitleSize(lines) {
		main.size = titleSize
	}
	main = l.fittingNames(main, l.width, lines...)

	for main.size = min(main.size, size); ; main.size = smaller(main.size) {
		p := panel{width: l.width}
		p.write(caption, regular(bodySize, inkText).inCentre())
		p.add(0, l.Lead, bold(displaySize, main.ink).inCentre())
		for _, line := range lines {
			p.skip(8)
			p.write(line, main)
		}
		l.addDetails(&p)
		if p.fits(height) || main.size == captionSize {
			return p, main.size
		}
	}
}

// suitsTitleSize reports whether lines holds one name or title, and it is short enough for titleSize.
func (l *imageLayout) suitsTitleSize(lines []string) bool {
	maxLines := 3
	if l.Sentence == "" {
		maxLines = 2
	}
	return len(lines) == 1 && len(bold(titleSize, inkAccent).wrap(lines[0], l.width)) <= maxLines
}

// addDetails adds the lines below a statement to p: the details, the winners who were
// announced earlier, and the clock.
func (l *imageLayout) addDetails(p *panel) {
	for i, line := range l.Details {
		switch {
		case i == 0 && l.Tone == roomview.Urgent:
			style := bold(headingSize, inkOnAccent).inCentre()
			width := min(p.width, style.widthOf(line)+2*gutter)
			p.fill(inkAccent, (p.width-width)/2, p.height+12, width, headingSize*lineHeight+16)
			p.add(20, line, style)
			p.skip(8)
		case i == 0 && l.State == "item":
			p.skip(36)
			l.addRule(p)
			p.add(22, line, bold(bodySize, inkText).inCentre())
		case i == 0 && len(l.Names) == 1:
			p.add(16, line, bold(bodySize, inkText).inCentre())
		default:
			p.add(28, line, regular(captionSize, inkText).inCentre())
		}
	}
	var earlier []string
	for _, r := range l.Rows {
		earlier = append(earlier, roomview.WithNoBreakSpaces(" "+r.Mark+" "+r.Name+" "))
	}
	p.add(28, strings.Join(earlier, " "), regular(captionSize, inkFaint).inCentre())
	p.add(16, l.Clock, bold(bodySize, inkAccent).inCentre())
}

// winners lays out the caption, a panel of the winners with their votes, and the details.
func (l *imageLayout) winners(caption string, height float64) panel {
	p, details := panel{width: l.width}, panel{width: l.width, height: 1}
	p.write(caption, regular(bodySize, inkText).inCentre())
	p.skip(26)
	for _, line := range l.Details {
		details.add(12, line, regular(captionSize, inkText).inCentre())
	}
	height -= p.height + details.height
	rows := l.winnerRows(headingSize, height)
	for size := float64(headingSize); !rows.fits(height+.5) && size > captionSize; {
		size = smaller(size)
		rows = l.winnerRows(size, height)
	}
	p.fill(inkPanel, 0, p.height, l.width, rows.height)
	p.fill(inkAccent, 0, p.height, l.width, 3)
	p.fill(inkAccent, 0, p.height+rows.height-3, l.width, 3)
	p.place(rows, 0, p.height)
	p.place(details, 0, p.height)
	return p
}

// winnerRows lays out a row for each winner, with names of the given size. It spreads the
// rows towards the given height.
func (l *imageLayout) winnerRows(size, height float64) panel {
	const padding, edge, maxGap = 40, 8, 40
	votes, small := bold(smaller(size), inkTextOnPanel), regular(captionSize, inkFaintOnPanel)
	name := bold(size, inkAccentOnPanel)
	name.oneLine = size == headingSize
	sharesLeft := l.width - padding - widest(l.Rows, small, 2*padding, func(r roomview.Row) string { return r.Share })
	votesLeft := sharesLeft - widest(l.Rows, votes, padding, func(r roomview.Row) string { return r.Value })
	rows := make([]panel, len(l.Rows))
	for i, r := range l.Rows {
		row, words := &rows[i], panel{width: votesLeft - small.widthOf(r.Round+" ") - padding}
		words.write(r.Name, name)
		words.overflows = words.overflows || l.fittingNames(name, words.width, r.Name) != name
		row.place(words, padding, 0)
		putBefore := func(s string, style textStyle, right float64) {
			row.put(s, style, right-style.widthOf(s), (size-style.size)*baseline)
		}
		putBefore(r.Round, small, votesLeft)
		putBefore(r.Value, votes, sharesLeft)
		putBefore(r.Share, small, l.width-padding)
	}
	p, gap := panel{height: edge}, spread(rows, height-2*edge, maxGap)
	for _, row := range rows {
		p.place(row, 0, p.height+gap/2)
		p.skip(gap / 2)
	}
	p.skip(edge)
	return p
}

// peopleCards lays out a card for each person, side by side unless the slide is upright.
func (l *imageLayout) peopleCards(height float64) (p panel) {
	const padding, usualHeight = 20, 448
	across, width := len(l.People), (l.width+gutter)/float64(max(2, len(l.People)))-gutter
	if l.area.H > l.area.W {
		across, width = 1, l.width
	}
	heads, bodies := l.cardTexts(width - 2*padding)
	head := tallest(heads) + gutter
	height = max(min(height, usualHeight), head+tallest(bodies)+2*padding)
	left := (l.width + gutter - float64(across)*(width+gutter)) / 2
	for i := range l.People {
		card := panel{height: height}
		card.fill(inkAccent, 0, 0, width, head)
		card.fill(inkPanel, 0, head, width, height-head)
		card.place(heads[i], padding, (head-heads[i].height)/2)
		card.place(bodies[i], padding, (head+height-tallest(bodies))/2)
		p.place(card, left+float64(i%across)*(width+gutter), float64(i/across)*(height+gutter))
	}
	return p
}

// cardTexts lays out the role of each person, and their honorific, name and office, in the
// given width. All cards have the same sizes.
func (l *imageLayout) cardTexts(width float64) (heads, bodies []panel) {
	var roles, names []string
	for _, person := range l.People {
		roles = append(roles, person.Mark)
		names = append(names, strings.TrimPrefix(person.Name, person.Honorific+" "))
	}
	large := bold(headingSize, inkAccentOnPanel).inCentre().steppedDown(width, names...)
	large = l.fittingNames(large, width, names...)
	plain := regular(captionSize, inkTextOnPanel).inCentre()
	for i, person := range l.People {
		head, body := panel{width: width}, panel{width: width}
		head.write(roles[i], bold(bodySize, inkOnAccent).inCentre().steppedDown(width, roles...))
		body.write(person.Honorific, plain)
		body.skip(20)
		body.write(names[i], large)
		body.add(24, roomview.PreventBadBreaks(person.Note), plain)
		heads, bodies = append(heads, head), append(bodies, body)
	}
	return heads, bodies
}
