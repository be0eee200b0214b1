package export

import "thuky/meeting/paper"

// closing sets the signatures and the receivers, where the DOCX has them.
func (p *pdf) closing() {
	below := receiversBelow(p.doc)
	rows := closingRows(p.doc, p.signer, p.receivers, func(float64, float64) pdfCell { return nil })
	for i, places := range rows {
		p.signatureRow(places, i < len(rows)-1 || below)
	}
	if below {
		p.flow.add(keepAll(p.receivers(points(p.page.left), points(p.page.room())))...)
	}
}

// pdfPlace sets what stands in a column of the closing, given where it is and how wide.
type pdfPlace func(left, room float64) pdfCell

// signatureRow places columns of one width side by side, on one page.
func (p *pdf) signatureRow(places []pdfPlace, stay bool) {
	edges := []float64{points(p.page.left)}
	for _, w := range columnWidths(make([]paper.Column, len(places)), twips(p.page.room())) {
		edges = append(edges, edges[len(edges)-1]+float64(w)/twipsPerPoint)
	}
	r := pdfRow{canvas: p.canvas, edges: edges, bottom: p.page.look.signed == "bottom"}
	for i, place := range places {
		r.cells = append(r.cells, place(edges[i], edges[i+1]-edges[i]))
	}
	b := r.box()
	b.stay = stay
	p.flow.add(b)
	if stay { // after the last one a page that is just full would be followed by an empty one
		p.flow.add(pdfBox{height: gapParagraph, stay: true})
	}
}

// signer sets a signatory's place, with a line to sign on where the style of the name has one.
func (p *pdf) signer(s paper.Signature) pdfPlace {
	return func(left, room float64) pdfCell {
		lines := signatureLines(s)
		name := len(lines) - 1
		cell, signed := p.column(lines[:name], left, room), p.column(lines[name:], left, room)
		if look := p.page.look.style(styleSigner); look.border != "" {
			cell = append(cell, p.signHere(signed[0].before, left, room-float64(look.right)))
			signed[0].before = 0
		}
		return append(cell, signed...)
	}
}

// signHere is the line to sign on, below the room for the signature.
func (p *pdf) signHere(above, left, room float64) pdfBox {
	return pdfBox{before: above, after: signSpace, draw: func(top float64) { p.canvas.rule(left, top, room, room) }}
}

// receivers sets the list of receivers, if there is one.
func (p *pdf) receivers(left, room float64) pdfCell { return p.column(sentToLines(p.doc), left, room) }
