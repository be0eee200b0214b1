package motions

import (
	"strings"
	"testing"
)

func TestIsAttemptAtResult(t *testing.T) {
	const attempts = "3 for 1 aggainst 1 abstention|3 for 1 against 1 out|carreid|Carreid|ok|unopposed|Lost 7-5|90 9|" +
		"passed easily|nhất chí|3 thuận 1 chống 1 trắng|đa số đồng ý|5 ayes 2 noes|ko thông qua|5 to 2|3 for 1 agst"
	const remarks = "subject to a survey|Carried, Ben against|Break|5 for, 2 against, Ben|2 abstained|For: 3|" +
		"Motion withdrawn.|Was it carried?|deferred to 6 April|The rope was passed round the table|no vote|" +
		"Ages 5-11, 20 places|Open 9-5, 6 days a week|We won 3-1, 2 goals by Flora|2 vans 3 cars|Gus left|" +
		"carried over from May|agreed in principle|4-4, carried on the casting vote|Ada asked for a count|" +
		"not enough for a vote|Pages 3 and 4|approved up to 500|lost in the post|short break|the motion was|" +
		"discussion|applause|£250 to £300|2 tents for 300|2 to 3 years|10 to 12|not all agreed|" +
		"not unanimous|20 and 25|" +
		"Có 2 ý kiến không đồng ý, đề nghị xem lại giá|không có ý kiến|để lại tháng sau|chờ báo giá|Có 2 ý kiến|" +
		"Tiết 3-4, 2 lớp học chung|đồng ý nếu còn tiền|cô Lan không đồng ý|Hội nghị thảo luận|Giải lao|" +
		"thông qua sau khi sửa điều 3|nhất trí giao cô Hà|biểu quyết|3 phiếu trắng"

	for lines, want := range map[string]bool{attempts: true, remarks: false} {
		for line := range strings.SplitSeq(lines, "|") {
			if isAttemptAtResult(line) != want {
				t.Errorf("isAttemptAtResult(%q) = %t", line, !want)
			}
		}
	}
}
