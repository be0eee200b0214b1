package who_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/who"
)

// peopleWithPosts returns the directory of members such as "Ben Holt, Treasurer". The first is in the chair.
func peopleWithPosts(language meeting.Language, rows ...string) *who.Directory {
	m := &meeting.Meeting{}
	m.Info.Locale, m.Info.Settings.Persons = meeting.LocaleAt(language, time.Time{}), true
	for i, row := range rows {
		called, post, _ := strings.Cut(row, ", ")
		id, person := meeting.ID(strconv.Itoa(i+1)), meeting.Person{Name: called, Office: post}
		m.Units = append(m.Units, &meeting.Unit{ID: id, Name: called, Representative: person})
	}
	m.Officers = []meeting.Officer{{Role: meeting.Chair, Person: m.Units[0].Representative}}
	return who.New(who.Members(m))
}

func residents() *who.Directory {
	return peopleWithPosts(meeting.Vietnam, "Lê Văn Hùng, Căn hộ 301", "Tô Mạnh Hùng, Tổ 3, Kế toán",
		"Vũ Đức Hùng, Ủy viên thường trực", "Hồ Sỹ Vinh, A-502", "Bùi Thị Nga, 12B", "Đỗ Thị Lan, Anh", "Đỗ Anh Tuấn",
		"Mai Văn Ổi (Căn hộ 401), Căn hộ 401", "Mai Văn Ổi (Tầng trệt), Căn hộ 40")
}

func parish() *who.Directory {
	return peopleWithPosts(meeting.Britain, "Ben Holt, North", "Ben Moss, Treasurer", "Ann Moss, Flat 4",
		"Cllr Mrs Dora Winch", "Martin (Marty) Sorel")
}

func TestFind_TakesOwnPostOrFlatAfterName(t *testing.T) {
	t.Parallel()
	for d, cases := range map[*who.Directory]map[string]string{
		residents(): {
			"Hùng 301": "Lê Văn Hùng", "hung can ho 301": "Lê Văn Hùng", "ông Hùng (301)": "Lê Văn Hùng",
			"Hùng - 301": "Lê Văn Hùng", "Hùng tổ 3": "Tô Mạnh Hùng", "Hùng Kế toán": "Tô Mạnh Hùng",
			"Vinh 502": "Hồ Sỹ Vinh", "bà Nga 12b": "Bùi Thị Nga", "Ổi 40": "Mai Văn Ổi (Tầng trệt)",

			"Hùng 3 lần vắng": "", "Hùng 301 vắng": "", "Hùng: 3": "", "Hùng trực": "", "Hùng chủ trì": "",
			"Hùng 30": "", "Hùng 502": "", "Trần Hùng 301": "", "Lê Hùng Anh 301": "", "bà Hùng 301": "", "301": "",
			"Lan Anh": "",
		},
		parish(): {
			"Ben treasurer": "Ben Moss", "Mr Moss 4": "Ann Moss", "Moss flat 4": "Ann Moss", "ben north": "Ben Holt",

			"Ben North": "", "Ben 4": "", "Ann 4 votes": "",
		},
	} {
		for typed, want := range cases {
			m, got := d.Find(typed), ""
			if m.Fit >= who.Possible {
				got = namesIn(m)
			}
			if got != want || (want != "" && m.Fit != who.Sure) {
				t.Errorf("Find(%q) = %q with fit %d, want %q", typed, got, m.Fit, want)
			}
		}
	}
}

func TestShortNames_FollowAnyHonorific(t *testing.T) {
	t.Parallel()
	for d, cases := range map[*who.Directory]map[string]string{
		residents(): {
			"Ông Vinh hỏi chị Nga.":    "Ông Hồ Sỹ Vinh;chị Bùi Thị Nga;",
			"Anh Vinh, cô giáo Lan.":   "Anh Hồ Sỹ Vinh;cô giáo Đỗ Thị Lan;",
			"Mời ông Anh Tuấn.":        "ông Đỗ Anh Tuấn;",
			"Ông Mạnh Hùng (Tổ 3) hỏi": "Ông Tô Mạnh Hùng;",
			"Đ/c Vinh hỏi.":            "Đồng chí Hồ Sỹ Vinh;",

			"Ông Hùng hỏi.": "", "Ông Ổi hỏi.": "", "Ông Hồ Sỹ Vinh hỏi.": "", "Ông Nga hỏi.": "", "Em Lan hát.": "",
			"Ông Vinh Quang hỏi.": "", "Ông Trần Vinh hỏi.": "", "Nguyễn Anh Vinh hỏi.": "", "Mời ông Anh Vinh.": "",
			"Ông Vinh (thợ điện) hỏi.": "", "Ghi “ông Vinh hỏi”.": "", "Các anh vinh dự nhận.": "", "Vinh hỏi.": "",
			"Thưa ông, Vinh vắng.": "", "Các đ/c Vinh và Nga.": "", "Ông Kế toán hỏi.": "", "Ông": "",
		},
		parish(): {
			"Mr Holt asked Cllr Winch.": "Mr Ben Holt;Cllr Dora Winch;",
			"Dr. Sorel agreed.":         "Dr. Martin Sorel;",

			"Mrs Holt asked.": "", "Cllr Moss asked.": "", "Mr Tom Holt asked.": "", "Mr & Mrs Holt came.": "",
		},
	} {
		for line, want := range cases {
			got := ""
			for _, a := range d.ShortNames(line) {
				got += a.Honorific + a.InFull + ";"
			}
			if got != want {
				t.Errorf("%q has %q, want %q", line, got, want)
			}
		}
	}
}

func BenchmarkFind_AmongThousands(b *testing.B) {
	parts := strings.Fields("Lê Tô Vũ Hồ Bùi Đỗ Mai Hà Lan Nga Vinh Hùng Tuấn Minh Đức Hoa Sơn Hải")
	rows := make([]string, 5000)
	for i := range rows {
		n := len(parts)
		rows[i] = fmt.Sprintf("%s %s %s, Căn hộ %d", parts[i/n/n], parts[i/n%n], parts[i%n], i)
	}
	d := peopleWithPosts(meeting.Vietnam, rows...)
	d.Find("Hùng") // builds the directory

	for _, typed := range []string{"Lê Tô Hùng", "Lê Tô Hù", "Hùng 299", "Hùng 301", "Hùng 3 lần vắng"} {
		b.Run(typed, func(b *testing.B) {
			for b.Loop() {
				d.Find(typed)
			}
		})
	}
}
