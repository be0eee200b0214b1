package meeting

import (
	"slices"
	"testing"
)

func TestWithUnit_JoinsPositionAndUnit(t *testing.T) {
	for _, c := range []struct{ position, unit, want string }{
		{"Vụ trưởng", "Vụ Biển", "Vụ trưởng Vụ Biển"},
		{"Phó Vụ trưởng", "Vụ Biển", "Phó Vụ trưởng Vụ Biển"},
		{"Vụ trưởng Vụ Biển", "Vụ Biển", "Vụ trưởng Vụ Biển"},
		{"Vụ trưởng Vụ HTQT", "Vụ Hợp tác quốc tế", "Vụ trưởng Vụ HTQT"},
		{"Phó Chánh Thanh tra", "Thanh tra Bộ", "Phó Chánh Thanh tra Bộ"},
		{"Trưởng phòng", "Phòng Kỹ thuật", "Trưởng phòng Kỹ thuật"},
		{"Vụ trưởng, Trưởng Cụm", "Vụ Biển", "Vụ trưởng Vụ Biển, Trưởng Cụm"},
		{"", "Vụ Biển", "Vụ Biển"},
		{"Kế toán", "", "Kế toán"},
	} {
		p := Participant{Person: Person{Name: "Lê A", Office: c.position}, Unit: c.unit}
		if got := new(Meeting).WithOrganisationInJobTitle(p).Office; got != c.want {
			t.Errorf("%q of %q is %q, want %q", c.position, c.unit, got, c.want)
		}
	}
	p := Participant{Person: Person{"Dr", "Ann Lee", "Director"}, Unit: "North Branch"}
	english := &Meeting{Info: Info{Locale: Locale{Language: Britain}}}
	if got := english.WithOrganisationInJobTitle(p).String(); got != "Dr Ann Lee, Director, North Branch" {
		t.Errorf("in English: %q", got)
	}
}

// meetingWithNamesakes returns a conference in which two representatives are
// called Lê Văn Ba.
func meetingWithNamesakes(t *testing.T) *harness {
	t.Helper()
	r, s := newHarness(t), defaultSetup()
	s.Units = []NewUnit{
		{ID: "u1", Name: "Vụ Biển", Representative: Person{"bà", "Lê Thị Hai", "Vụ trưởng"}},
		{ID: "u2", Name: "Vụ Núi", Representative: Person{"ông", "Lê Văn Ba", "Vụ trưởng"}},
		{ID: "u3", Name: "Cục Sông", Representative: Person{"ông", "Lê Văn Ba", "Cục trưởng"}},
	}
	s.Guests = []Guest{{"g1", Person{"ông", "Lê Văn Tư", "Thứ trưởng"}}}
	r.do(Created{s})
	return r
}

func TestIdentify_CompletesOnlyAnUnambiguousPerson(t *testing.T) {
	m := meetingWithNamesakes(t).m
	for typed, want := range map[Person]string{
		{Name: "Lê Thị Hai"}:                        "bà Lê Thị Hai, Vụ trưởng Vụ Biển",
		{Honorific: "TS.", Name: "Lê Thị Hai"}:      "TS. Lê Thị Hai, Vụ trưởng Vụ Biển",
		{Name: "Lê Thị Hai", Office: "Chuyên viên"}: "Lê Thị Hai, Chuyên viên",
		{Name: "Lê Văn Ba"}:                         "Lê Văn Ba",
		{Name: "Lê Văn Ba", Office: "Cục trưởng"}:   "ông Lê Văn Ba, Cục trưởng Cục Sông",
		{Name: "Lê Văn Tư"}:                         "ông Lê Văn Tư, Thứ trưởng",
		{Office: "Vụ trưởng"}:                       "Vụ trưởng",
	} {
		if got := m.PersonAsNamedInDocuments(m.LookUpParticipant(typed)).String(); got != want {
			t.Errorf("%+v is %q, want %q", typed, got, want)
		}
	}
}

func TestAddressed_FollowsFormOfAddress(t *testing.T) {
	people := []Person{{Name: "Lê Thị Hai"}, {Name: "Lê Văn Tư"}, {Name: "Cô Năm"}, {Name: "Lê Sáu"}, {Name: "Vụ Biển"}}
	for address, want := range map[FormOfAddress][]string{
		Civil:       {"bà Lê Thị Hai", "ông Lê Văn Tư", "bà Năm", "Lê Sáu", "Vụ Biển"},
		Comrades:    {"đồng chí Lê Thị Hai", "đồng chí Lê Văn Tư", "đồng chí Năm", "đồng chí Lê Sáu", "Vụ Biển"},
		Teachers:    {"cô Lê Thị Hai", "ông Lê Văn Tư", "Cô Năm", "Lê Sáu", "Vụ Biển"},
		NoHonorific: {"Lê Thị Hai", "Lê Văn Tư", "Năm", "Lê Sáu", "Vụ Biển"},
	} {
		r := meetingWithNamesakes(t)
		r.do(HouseStyleSet{HouseStyle{Address: address}})
		for i, p := range people {
			if got := r.m.PersonAsNamedInDocuments(r.m.LookUpParticipant(p)).Called(); got != want[i] {
				t.Errorf("%s: %q, want %q", address, got, want[i])
			}
		}
	}
}

func TestPeopleLackingHonorific_FollowsLanguageTypeAndHouseStyle(t *testing.T) {
	bare := Person{Name: "Lê Văn Giáp"}
	for name, test := range map[string]struct {
		language Language
		persons  bool
		address  FormOfAddress
		guest    Person
		want     []Person
	}{
		"conference without any":   {language: Vietnam, want: []Person{bare}},
		"staff without any":        {language: Vietnam, persons: true},
		"staff with one":           {Vietnam, true, AsEntered, Person{Honorific: "bà", Name: "Ất"}, []Person{bare}},
		"typed as part of name":    {Vietnam, true, AsEntered, Person{Name: "Bà Ất"}, []Person{bare}},
		"guest known by job title": {Vietnam, false, Civil, Person{Office: "Thứ trưởng"}, []Person{bare}},
		"comrades":                 {language: Vietnam, address: Comrades},
		"names only":               {language: Vietnam, address: NoHonorific},
		"English":                  {language: Britain, guest: Person{Honorific: "Ms", Name: "Eve Eggcup"}},
	} {
		m := &Meeting{
			Officers:   []Officer{{Role: Chair, Person: bare}, {Role: Teller, Person: bare}},
			Guests:     []Guest{{Person: test.guest}},
			HouseStyle: HouseStyle{Address: test.address},
		}
		m.Info.Locale.Language, m.Info.Form.Persons = test.language, test.persons
		if got := m.PeopleLackingHonorific(); !slices.Equal(got, test.want) {
			t.Errorf("%s: got %v, want %v", name, got, test.want)
		}
	}
}

func TestLookUpParticipant_AddsNoHonorificToEnglishJobTitleWithUnit(t *testing.T) {
	m := &Meeting{Units: []*Unit{{NewUnit: NewUnit{
		Name: "Acme", Representative: Person{Honorific: "Ms", Name: "Eve Eggcup", Office: "Director"},
	}}}}
	m.Info.Locale.Language = Britain
	typed := Person{Name: "Eve Eggcup", Office: "Director, Acme"}
	if got := m.LookUpParticipant(typed).Person; got != typed {
		t.Errorf("got %v, want %v", got, typed)
	}
}
