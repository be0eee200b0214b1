package layout

import (
	"bytes"
	"errors"
	"fmt"
	"image/png"

	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// The errors that CheckDocument wraps. Package export describes them.
var (
	ErrBlock   = errors.New("unknown block")
	ErrColumns = errors.New("a table has from 1 to 63 columns")
	ErrCells   = errors.New("a row has a cell for each column")
)

// maxColumns is the most columns that a table in a DOCX file can have.
const maxColumns = 63

// CheckDocument returns an error if d has a structure that cannot be rendered
// in full. Any string in the body can be rendered, so it examines only the
// length of the page header and footer.
func CheckDocument(d paper.Document) error {
	if d.Logo != nil {
		if _, err := png.DecodeConfig(bytes.NewReader(d.Logo)); err != nil {
			return fmt.Errorf("%w: the logo: %w", ErrBlock, err)
		}
	}
	for i, b := range d.Body {
		if err := checkBlock(b); err != nil {
			return fmt.Errorf("block %d: %w", i+1, err)
		}
	}
	for n, annex := range d.Annexes {
		for i, b := range annex.Body {
			if err := checkAnnexBlock(b); err != nil {
				return fmt.Errorf("annex %d, block %d: %w", n+1, i+1, err)
			}
		}
	}
	return checkPageText(d)
}

// checkAnnexBlock is like checkBlock, but also rejects ballot papers to cut up
// and name plates, which need other page margins.
func checkAnnexBlock(b document.Block) error {
	switch b.(type) {
	case document.Sheet, document.Plate:
		return fmt.Errorf("%w: %T in an annex", ErrBlock, b)
	}
	return checkBlock(b)
}

func checkBlock(b document.Block) error {
	switch b := b.(type) {
	case document.Heading, document.Paragraph, document.Item, document.Plate, document.Break:
		return nil
	case document.Sheet:
		return checkSheet(b)
	case document.Table:
		return CheckTable(b)
	default:
		return fmt.Errorf("%w: %T", ErrBlock, b)
	}
}

// checkSheet returns an error if s has an invalid grid, or if its ballot paper
// contains a block that needs a page of its own.
func checkSheet(s document.Sheet) error {
	if min(s.Across, s.Down) < 1 || max(s.Across, s.Down) > document.MostPapers {
		return fmt.Errorf("%w: a sheet of %d by %d papers", ErrBlock, s.Across, s.Down)
	}
	for _, b := range s.Paper {
		switch b.(type) {
		case document.Sheet, document.Plate, document.Break:
			return fmt.Errorf("%w: %T on a paper of a sheet", ErrBlock, b)
		}
		if err := checkBlock(b); err != nil {
			return err
		}
	}
	return nil
}

// CheckTable returns [ErrColumns] or [ErrCells] if t is malformed.
func CheckTable(t document.Table) error {
	if len(t.Columns) == 0 || len(t.Columns) > maxColumns {
		return fmt.Errorf("table %q: %w: %d", t.Caption, ErrColumns, len(t.Columns))
	}
	for i, row := range t.Rows {
		if len(row) != len(t.Columns) {
			return fmt.Errorf("table %q, row %d: %w: %d cells, %d columns", t.Caption, i+1, ErrCells, len(row),
				len(t.Columns))
		}
	}
	return nil
}

// checkPageText returns an error if the header and footer of d leave too little
// of the page for its body.
func checkPageText(d paper.Document) error {
	const minBodyHeight = 50 // millimetres
	if p := PageOf(d); p.Height-p.Top-p.Bottom < minBodyHeight {
		return fmt.Errorf("%w: the page header and footer fill the page", ErrBlock)
	}
	return nil
}
