package render

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// working lays out a slide with its heading in a band, and a list, a page or a statement below.
func (l *imageLayout) working() panel {
	slide := l.band()
	top, status := slide.height, ""
	height := l.bottom - top - 2*contentGap
	if len(l.Points) == 0 && !l.IsList() {
		l.Picture = l.WithFactsAsDetails()
		body := l.statement("", height)
		slide.place(body, 0, top+contentGap+(height-body.height)/2)
		slide.overflows = slide.overflows || !body.fits(height)
	} else {
		var body panel
		body, status = l.rowsAndDetails(height)
		slide.place(body, 0, top+contentGap)
	}
	end, style := l.footerEnd(l.pageAndTime()), regular(footerSize, inkFaint)
	if status == "" {
		l.putInFooter(&slide, style.truncate(cmp.Or(l.Footnote, l.Footer.Meeting), end.width), style, 0)
	} else {
		l.putInFooter(&slide, status, statusStyle, 0)
		slide.Texts[len(slide.Texts)-1].IsLive = l.State == "counting"
	}
	slide.place(end, 0, 0)
	return slide
}

// band lays out the label, the heading and the emblem on a panel across the top of the
// slide. The band grows if they wrap.
func (l *imageLayout) band() (p panel) {
	const usualHeight, emblemSize, above, below = 208, 120, 41, 19
	emblem := l.emblem(emblemSize)
	words := panel{width: l.width - emblem.width - min(emblem.width, gutter)}
	topLine := strings.Join(roomview.NonBlank(l.Banner, l.Overline, l.Label), " · ")
	words.write(topLine, regular(captionSize, inkFaintOnPanel))
	words.add(8, l.Heading, bold(headingSize, inkAccentOnPanel))
	p.height = max(usualHeight, above+words.height+below)
	middle := (above + p.height - below) / 2
	p.fill(inkPanel, l.area.X, l.area.Y, l.area.W, p.height-l.area.Y)
	p.fill(inkAccent, l.area.X, p.height-2, l.area.W, 3)
	p.place(emblem, l.width-emblem.width, middle-emblem.height/2)
	p.place(words, 0, middle-words.height/2)
	return p
}

// rowsAndDetails lays out the list or the page in the given height, with the facts beside it
// if they fit. status holds the details that belong in the footer.
func (l *imageLayout) rowsAndDetails(height float64) (p panel, status string) {
	details, status := l.splitDetails()
	body, hasFacts := l.listBesideFacts(height - details.height)
	if !hasFacts {
		l.Picture = l.WithFactsAsDetails()
		details, status = l.splitDetails()
		layOut := l.list
		if len(l.Points) > 0 {
			layOut = l.page
		}
		body = layOut(height - details.height)
	}
	height -= details.height
	p.place(body, 0, min(0, height-body.height)/2)
	p.place(details, 0, height+contentGap-8)
	p.overflows = p.overflows || !body.fits(height+slack)
	return p, status
}

// slack is the height that crowded content may take from the gaps above and below it.
const slack = 2 * (contentGap - tightGap)

// statusStyle is the style of the details that replace the organisation's name in the footer.
var statusStyle = bold(captionSize, inkAccent)

var numberPattern = lazy.Regexp(`\d+`)

// splitDetails returns as many of the last details as fit the footer, joined as status, and
// lays out the others. A count that gains a digit does not change that division.
func (l *imageLayout) splitDetails() (others panel, status string) {
	const separator = " · "
	end := l.pageAndTime()
	if len(l.Rows) > 1 { // the list may turn out to have pages
		end += "    " + l.frame.T(text.RoomPage, 1, 1)
	}
	free, first := l.footerEnd(end).width, len(l.Details)
	for ; first > 0; first-- {
		line := strings.Join(l.Details[first-1:], separator)
		if max(statusStyle.widthOf(line), statusStyle.widthOf(numberPattern().ReplaceAllString(line, "00"))) > free {
			break
		}
		status = line
	}
	others.width = l.width
	others.write(strings.Join(l.Details[:first], separator), regular(captionSize, inkText))
	others.setLive(l.State == "counting")
	return others, status
}

// listBesideFacts lays out the list in eight of the twelve columns, and a card for each fact
// in the rest. ok is false if there are no facts, or they would crowd the list.
func (l *imageLayout) listBesideFacts(height float64) (p panel, ok bool) {
	if len(l.Facts) == 0 {
		return p, false
	}
	width := (l.width+gutter)/3 - gutter
	p, ok = l.arrange(l.Rows, l.width-width-gutter, height, roomyStyles)
	cards := l.factCards(width, min(height, max(p.height, usualRows*rowHeight)))
	p.place(cards, l.width-width, 0)
	return p, ok && cards.fits(height+1)
}

// factCards lays out the facts one below the other, spread towards the given height.
func (l *imageLayout) factCards(width, height float64) (p panel) {
	const padding, maxGap = 16, 120
	plain := regular(captionSize, inkTextOnPanel).inCentre()
	cards := slices.Repeat([]panel{{width: width - 2*padding, height: padding}}, len(l.Facts))
	for i, fact := range l.Facts {
		cards[i].write(fact.Label, plain)
		cards[i].write(fact.Figure, bold(displaySize, inkAccentOnPanel).inCentre())
		cards[i].write(strings.Join(fact.Lines, "\n"), plain)
		cards[i].skip(padding)
	}
	gap := spread(cards, height-gutter*float64(len(cards)-1), maxGap)
	for i, card := range cards {
		ink := inkPanel
		if l.Facts[i].Figure == "" {
			ink = inkTint
		}
		p.skip(gutter)
		p.fill(ink, 0, p.height, width, card.height+gap)
		p.place(card, padding, p.height+gap/2)
		p.skip(gap / 2)
	}
	return p
}
