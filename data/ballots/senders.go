package ballots

import (
	"slices"
	"strconv"
	"strings"

	"thuky/data/table"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/meeting/slice"
)

// senders finds the responses to an online form that share an email address.
type senders struct {
	lines    map[string][]int // by address, in lower case
	repeated []string         // the addresses with several lines, in order
}

// add notes the first address that line has outside the counted columns, if any. The form may have collected
// it, or asked for it in a question such as "Your email".
func (s *senders) add(line *roster.Line, counted []int) {
	for column, cell := range line.Cells {
		if !strings.Contains(cell, "@") || slices.Contains(counted, column) {
			continue
		}

		if s.lines == nil {
			s.lines = map[string][]int{}
		}
		address := strings.ToLower(cell)
		s.lines[address] = append(s.lines[address], line.Number)
		if len(s.lines[address]) == 2 {
			s.repeated = append(s.repeated, address)
		}
		return
	}
}

// check returns an error that names the lines of each repeated address in the file at path, or nil if there
// is none. It quotes no address, because the ballot may be secret.
func (s *senders) check(path string) error {
	if s.repeated == nil {
		return nil
	}

	groups := slice.Map(s.repeated, func(address string) string {
		return strings.Join(slice.Map(s.lines[address], strconv.Itoa), ", ")
	})
	return lang.Errorf(ErrInput, lang.Text{
		"%s: có nhiều phiếu gửi từ cùng một địa chỉ email, ở các dòng %s. " +
			"Hãy xóa các dòng thừa, hoặc thêm --count-repeats để đếm tất cả.",
		"%s: several responses have the same email address, on lines %s. " +
			"Delete the extra rows, or add --count-repeats to count them all.",
	}, table.FileName(path), strings.Join(groups, "; "))
}
