"""A login API that validates django-otp's own form."""

from django.http import JsonResponse
from django.urls import path
from django_otp.forms import OTPAuthenticationForm


def log_in(request):
    form = OTPAuthenticationForm(request, request.POST)
    if not form.is_valid():
        return JsonResponse(form.errors, status=403)
    return JsonResponse({"user": form.get_user().username})


urlpatterns = [path("login", log_in)]
