package site

import (
	"net/http/httptest"
	"strings"
	"testing"
)

func TestHandler(t *testing.T) {
	files, err := Files(Content{}, &Simulator{})
	if err != nil || !IsIndex(files[0].Data) {
		t.Fatalf("the index is not first: %v", err)
	}
	for request, want := range map[string]int{
		"GET http://127.0.0.1:1/": 200, "GET http://localhost/site.js?1": 200,
		"GET http://localhost/serve.go": 404, "GET http://example.com/": 403, "POST http://localhost/": 405,
	} {
		method, address, _ := strings.Cut(request, " ")
		w := httptest.NewRecorder()
		handler(files).ServeHTTP(w, httptest.NewRequest(method, address, nil))
		if w.Code != want {
			t.Errorf("%s: got %d, want %d", request, w.Code, want)
		}
	}
}
