package saga

import "encoding/json"

// A Store keeps values across crashes. Each Save is atomic.
type Store interface {
	Save(key string, value []byte)
	Load(key string) []byte
}

func save(s Store, key string, value any) {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	s.Save(key, data)
}

// load leaves value unchanged if the key was never saved.
func load(s Store, key string, value any) {
	if data := s.Load(key); data != nil {
		if err := json.Unmarshal(data, value); err != nil {
			panic(err)
		}
	}
}
