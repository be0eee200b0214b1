package meeting

import (
	"slices"
	"testing"
)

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
